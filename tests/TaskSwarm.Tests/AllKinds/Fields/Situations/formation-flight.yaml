measure: [control.sensing, mission.area, "mission.legs[].swath"]
describe: ["obstacles[](sphere).name", "obstacles[](cylinder).name", "obstacles[](box).name", "search.sensors[].name",
           "mission.legs[].items", mission.rally, "mission.legs[].commands[].waypoint",
           "mission.legs[].commands[].after", "mission.legs[].commands[].command", "mission.legs[].commands[].params",
           "mission.legs[].commands[].unset", "mission.legs[].commands[].at"]
refuse: ["mission.groups[].name", "targets[].name"]
situations:
  - &base
    taskswarm: 1
    kind: formation-flight
    name: mission
    x-for: (?!flock|targets)
    x-fork: 2s
    x-try: { drones.thrustToWeight: 1.05, drones.reserve: 85%, drones.start.at: [5, 5, 10],
             drones.start.pads: [[0, 0, 10], [9, 0, 10], [0, 9, 10]] }
    duration: 25s
    drones: { count: 3, gps: { noise: 0.1m }, start: { at: [0, 0, 10] }, battery: 5Wh }
    control: { tick: 100ms }
    wind: { mean: [3, 0, 0], gust: 1m/s }
    formations: { first: { shape: line }, next: { shape: vee } }
    mission:
      at: [0, 0, 12]
      legs:
        - { formation: first, hold: 0s }
        - { formation: next, waypoints: [[20, 0, 12]], heading: [1, 1], hold: 1s, light: red }
        - { land: home }
  - &shape { <<: *base, name: line, x-for: formations, duration: 10s,
             formations: { first: { shape: vee }, next: { shape: line } }, x-try: { formations.*.shape: column } }
  - { <<: *shape, name: column, formations: { first: { shape: vee }, next: { shape: column } } }
  - { <<: *shape, name: circle, formations: { first: { shape: vee }, next: { shape: circle } } }
  - { <<: *shape, name: grid, formations: { first: { shape: vee }, next: { shape: grid } } }
  - { <<: *shape, name: text, formations: { first: { shape: vee }, next: { shape: text, text: L } } }
  - <<: *shape
    name: custom
    formations: { first: { shape: vee }, next: { shape: custom, offsets: [[0, 0, 0], [0, 8, 0], [8, 0, 2]] } }
  - <<: *shape
    name: picture
    x-try: { formations.*(picture).file: corner.svg }
    formations: { first: { shape: vee }, next: { shape: picture, strokes: [[[0, 0], [2, 1]]] } }
  - <<: *base
    name: obstacles
    x-for: obstacles|control.clearance|fence
    duration: 30s
    drones: { start: { pads: [[0, 0, 10]] } }
    obstacles:
      - { name: ball, sphere: [20, 1, 12], radius: 3m }
      - { name: mast, cylinder: [40, 1, 0], radius: 3m, height: 20m }
      - { name: shed, box: [58, -2, 0], to: [62, 4, 20] }
    fence: { area: [[-20, -20], [120, -20], [120, 20], [-20, 20]], keepOut: [[[78, -4], [84, -4], [80, 4]]],
             ceiling: 26m }
    mission: { at: [0, 0, 12], legs: [{ formation: first, waypoints: [[100, 0, 12]] }] }
  - { <<: *base, name: consensus, x-for: control.(pin|graph), control: { tick: 100ms, law: consensus } }
  - <<: *base
    name: lost
    x-for: control.(l.*Timeout|withoutStation)|ground|mission.legs...arriveWithin
    network: { range: 100m }
    ground: { at: [10, 0, 0] }
    control: { tick: 100ms, linkTimeout: 4s }
    faults: [{ at: 6s, crash: ground, permanent: true }]
  - &plain
    taskswarm: 1
    kind: formation-flight
    name: flock
    x-for: flock
    x-fork: 2s
    duration: 8s
    drones: { count: 4, start: { at: [0, 0, 50] } }
    control: { tick: 100ms, law: flocking }
    flock: { arena: { radius: 20m } }
  - <<: *plain
    name: deaf
    x-for: drones.sensor
    network: { loss: 100% }
    drones: { count: 4, sensor: 8m, start: { at: [0, 0, 50] } }
  - <<: *plain
    name: deaf-types
    x-for: drones...sensor
    network: { loss: 100% }
    drones: [{ count: 4, sensor: 8m, start: { at: [0, 0, 50] } }]
  - <<: *plain
    name: search
    x-for: search
    x-try: { "search.sensors[].drones": drone-01 }
    duration: 45s
    drones: { count: 2, start: { at: [0, 0, 10] } }
    control: { tick: 100ms }
    search: { area: [[0, 0], [30, 0], [30, 30], [0, 30]], swath: 10m, height: 10m, targets: [[15, 5]], inspect: 2s,
              sensors: [{ name: camera }] }
  - { <<: *plain, name: show, x-for: drones.paths, x-try: { drones.paths: high.csv }, control: {},
      drones: { paths: low.csv }, duration: 15s }
  - <<: *base
    name: leaderless
    x-for: control.leaderTimeout
    control: { tick: 100ms, law: leader-follower }
    faults: [{ at: 9s, for: 2s, silence: "drone-*" }]
  - <<: *base
    name: straggler
    x-for: mission.legs...arriveWithin
    mission: { at: [0, 0, 12], legs: [{ formation: first, waypoints: [[40, 0, 12]] }, { land: here }] }
    faults: [{ at: 6s, slow: drone-02, factor: 0.1 }]
  - <<: *base
    name: tower
    x-for: control.downwash
    control: { tick: 100ms, downwash: 6m }
    formations: { first: { shape: line }, next: { shape: custom, offsets: [[0, 0, 0], [0, 0, 7], [0, 0, 14]] } }
  - { <<: *base, name: blind, x-for: control.collision, control: { tick: 100ms, separation: 0m } }
  - <<: *base
    name: speeds
    x-for: mission.legs...(speeds|items)
    mission:
      at: [0, 0, 12]
      legs: [{ formation: first, hold: 0s }, { formation: first, waypoints: [[30, 0, 12]], speeds: [4m/s], items: [1] }]
  - <<: *base
    name: stops
    x-for: mission.legs...stops
    x-try: { "mission.legs[].stops": [2] }
    mission:
      at: [0, 0, 12]
      legs:
        - { formation: first, hold: 0s }
        - { formation: first, waypoints: [[10, 0, 12], [30, 0, 12]], stops: [1] }
  - <<: *base
    name: visit
    x-for: mission.legs...visit
    x-fork: 1s
    mission:
      at: [0, 0, 12]
      legs: [{ formation: first, hold: 0s }, { visit: [{ at: [20, 0, 12], stay: 2s }, { at: [0, 20, 15] }] }]
  - &skilled
    <<: *base
    name: skilled
    x-for: drones.skills
    x-fork: 1s
    drones: &thermal { count: 2, skills: [thermal], start: { at: [0, 0, 10] } }
    mission:
      at: [0, 0, 12]
      legs: [{ formation: first, hold: 0s }, { visit: [{ at: [20, 0, 12], skills: [thermal] }] }]
  - { <<: *skilled, name: skilled-types, x-for: drones...skills, drones: [*thermal] }
  - <<: *base
    name: groups
    x-for: mission.groups|mission.legs...group|mission.legs...at$
    x-fork: 1s
    mission:
      at: [0, 0, 12]
      groups: [{ name: one, drones: [drone-01] }, { name: two, drones: [drone-02] }]
      legs:
        - { formation: first, hold: 0s }
        - { group: one, formation: next, at: [9, 9, 12], waypoints: [[20, 9, 12]] }
        - { group: two, formation: next, at: [9, -9, 12], waypoints: [[20, -9, 12]] }
  - &pads
    <<: *plain
    name: swaps
    x-for: pads
    duration: 200s
    drones: { count: 2, battery: 4Wh }
    control: { tick: 100ms }
    pads: [{ at: [20, -10, 0], places: 1, swap: 20s }]
    search: { area: [[0, 0], [90, 0], [90, 120], [0, 120]], swath: 10m, height: 6m }
  - { <<: *pads, name: charges, pads: [{ charge: 20s }] }
  - <<: *base
    name: types
    x-for: drones
    x-try: { "drones[].thrustToWeight": 1.05, "drones[].reserve": 85%, "drones[].start.at": [5, 5, 10],
             "drones[].start.pads": [[0, 0, 10], [9, 0, 10], [0, 9, 10]] }
    drones:
      - { count: 3, gps: { noise: 0.1m }, start: { at: [0, 0, 10] }, battery: 5Wh }
      - { count: 1, start: { at: [0, -20, 10] } }
  - { <<: *plain, name: one-type, x-for: drones...(paths|dynamics), x-try: { "drones[].paths": high.csv }, control: {},
      drones: [{ paths: low.csv }], duration: 15s }
  - &maker
    <<: *base
    name: maker
    x-for: drones.maker
    drones: &mavic
      count: 3
      start: { at: [0, 0, 10] }
      mass: 895g
      battery: 77Wh
      maker: { hoverTime: 40min, flightTime: 46min, flightSpeed: 9m/s, range: 30km, rangeSpeed: 14m/s }
  - { <<: *maker, name: makers, x-for: drones...maker, drones: [*mavic] }
  - <<: *base
    name: laden
    x-for: drones.maxTakeOffMass|mission.ground
    x-try: { drones.maxTakeOffMass: 3kg, mission.ground: [[20, 0, 30]] }
    drones: &laden { count: 1, mass: 1kg, payload: 700g, maxTakeOffMass: 1kg, start: { at: [0, 0, 10] } }
  - { <<: *base, name: all-laden, x-for: drones...maxTakeOffMass, x-try: { "drones[].maxTakeOffMass": 3kg },
      drones: [*laden] }
  - <<: *base
    name: swath
    x-for: mission.(area|legs...swath)
    mission:
      at: [0, 0, 12]
      area: [[0, -20], [30, -20], [30, 20], [0, 20]]
      legs: [{ formation: first, hold: 0s }, { formation: first, waypoints: [[30, 0, 12]], swath: 6m }]
  - &escort
    <<: *base
    name: escort
    x-for: targets|mission.legs...(follow$|orbit|offset|for$|until)
    x-try: { "targets[].range": 5m, "mission.legs[].follow": van, "mission.legs[].until": [3, 0, 0] }
    targets:
      - { name: van, at: [5, 5, 0] }
      - { name: boat, at: [0, 0, 0], waypoints: [[20, 0, 0]], speed: 2m/s, release: 8s }
    mission:
      at: [0, 0, 12]
      legs: [{ formation: first, hold: 0s }, { formation: first, follow: boat, offset: [0, 0, 12], for: 9s }]
  - <<: *escort
    name: track
    x-for: targets...track
    x-try: { "targets[].track": high.csv }
    targets: [{ name: boat, track: boat.csv, release: 8s }]
  - <<: *base
    name: patrol
    x-for: mission.legs...(repeat|flyThrough|departure|followGround)
    x-try: { "mission.legs[].departure": 15s }
    mission:
      at: [0, 0, 12]
      ground: [[30, 0, 6]]
      legs:
        - { formation: first, hold: 0s }
        - { formation: first, waypoints: [[20, 0, 12], [25, 0, 12]], repeat: 1, flyThrough: false, departure: 0s,
            followGround: false }
        - { formation: next, waypoints: [[50, 0, 12]] }
  - <<: *base
    name: slope
    x-for: search.followGround
    drones: { count: 1, start: { at: [0, 0, 10] } }
    mission: { at: [0, 0, 12], ground: [[30, 0, 4]], legs: [{ formation: first, hold: 0s }] }
    search: { area: [[0, 0], [30, 0], [30, 10], [0, 10]], swath: 10m, height: 10m }
  - <<: *base
    name: team
    x-for: mission.legs...visit...team
    x-fork: 1s
    mission:
      at: [0, 0, 12]
      legs:
        - { formation: first, hold: 0s }
        - visit: [{ at: [20, 0, 12], team: [{ offset: [0, -6, 0] }, { offset: [0, 6, 0] }] }]
