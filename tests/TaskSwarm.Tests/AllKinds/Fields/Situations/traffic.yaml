describe: ["crossings[].name", "exits[].name", "types[].name"]
situations:
  - &base
    taskswarm: 1
    kind: traffic
    name: crossing
    x-for: (?!learning)
    x-fork: 20s
    x-try: { "incidents[](close).close": south.x, "incidents[](dark).dark": y, "incidents[](detectors).detectors": y }
    duration: 2min
    until: 80s
    allocation: { strategy: auction }
    signals: { green: 10s }
    crossings: [&y { name: y, at: [150, 0], width: 10m }, { name: x, at: [0, 0], width: 10m }]
    exits:
      - { name: east, at: [300, 0] }
      - { name: north, at: [0, 150] }
      - { name: south, at: [0, -150] }
      - { name: west, at: [-150, 0] }
    roads:
      - { from: x, to: y }
      - { from: y, to: east }
      - { from: x, to: north }
      - { from: south, to: x }
      - { from: west, to: x, bends: [[-70, 10]], lanes: [left, straight, straight] }
    types: [{ name: bus, priority: 5, budget: 10 }]
    vehicles:
      - { from: south, to: east, every: 15s }
      - { from: south, to: north, perHour: 600 }
      - { name: bus, type: bus, from: west, to: east, at: 25s, every: 5s }
    incidents:
      - { at: 30s, for: 20s, close: west.x, lane: 2 }
      - { at: 30s, for: 30s, detectors: x }
      - { at: 70s, for: 20s, dark: x }
  - &fixed
    <<: *base
    name: program
    x-for: crossings|signals|vehicles...route
    x-try: { "vehicles[].route": [west.x, x.north], "crossings[].turns[].from": south.x }
    allocation: { strategy: fixed-time }
    incidents: []
    vehicles: [{ from: south, to: north, every: 9s }, { route: [west.x, x.y], at: 25s, every: 5s }]
    crossings:
      - *y
      - name: x
        at: [0, 0]
        turns:
          - { from: west.x, to: x.north, turn: left }
          - { from: south.x, to: x.north, turn: straight }
          - { from: west.x, to: x.y, turn: straight, lanes: [2] }
        program: [{ for: 10s, green: [1, 3] }, { for: 4s, clearing: true }, { for: 10s, green: [2] }]
  - &grid
    taskswarm: 1
    kind: traffic
    name: grid
    x-for: grid|signals|routes
    x-fork: 20s
    x-try: { grid.lanes: [left, straight, straight, right] }
    duration: 90s
    allocation: { strategy: max-pressure }
    grid: { columns: 1, rows: 1, spacing: 150m }
    vehicles: [{ from: west-1, to: east-1, every: 6s }, { from: south-1, to: west-1, every: 7s }]
  - { <<: *grid, name: fixed, x-for: signals, allocation: { strategy: fixed-time } }
  - &learned
    <<: *grid
    name: ppo
    x-for: learning
    allocation: { strategy: learned }
    learning: { train: true, episodes: 3, hidden: [4], batch: 4, rate: 0.05, ppo: { steps: 4 } }
  - <<: *learned
    name: dqn
    learning: { algorithm: dqn, train: true, episodes: 3, hidden: [4], batch: 2, dqn: { memory: 10, targetEvery: 4 },
                exploration: { warmUp: 4, first: 0.5, decay: 0.95, last: 0.2 } }
  - <<: *learned
    name: table
    x-for: learning.(resolution|algorithm)
    x-try: { learning.algorithm: dqn }
    learning: { algorithm: q-learning, train: true, episodes: 3, exploration: { warmUp: 4 } }
  - <<: *learned
    name: trained
    x-for: learning.(train|policy|actions)
    x-try: { learning.policy: traffic-2.onnx }
    learning: { policy: traffic-1.onnx, episodes: 2 }
  - <<: *fixed
    name: phases
    x-for: crossings...(phases|cycle)|roads...(from|to)
    x-try: { "crossings[].phases": [{ south.x: [straight] }, { west.x: [straight] }],
             "roads[].from": far, "roads[].to": far }
    crossings: [*y, { name: x, at: [0, 0], phases: [{ west.x: [straight] }, { south.x: [straight] }] }]
    exits: [{ name: east, at: [300, 0] }, { name: north, at: [0, 150] }, { name: south, at: [0, -150] },
            { name: west, at: [-150, 0] }, { name: far, at: [-250, 9] }]
    roads: [{ from: x, to: y }, { from: y, to: east }, { from: south, to: x },
            { name: out, from: x, to: north }, { name: west.x, from: west, to: x }]
    vehicles: [{ route: [south.x, out], every: 9s }, { route: [west.x, x.y], every: 9s }]
  - <<: *fixed
    name: turns
    x-for: crossings...turns...(from|to)
    x-try: { "crossings[].turns[].from": south.x, "crossings[].turns[].to": x.y }
    vehicles: [{ route: [west.x, x.y], every: 4s }, { route: [south.x, x.north], every: 4s }]
    crossings:
      - *y
      - { name: x, at: [0, 0], turns: [{ from: west.x, to: x.y, turn: straight },
          { from: south.x, to: x.north, turn: straight }, { from: west.x, to: x.north, turn: left }] }
