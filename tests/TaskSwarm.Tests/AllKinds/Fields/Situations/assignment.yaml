measure: [bestKnown, "agents[].home"]
describe: ["tasks[].address"]
situations:
  - &base
    taskswarm: 1
    kind: assignment
    name: robots
    x-fork: 12s
    x-try: { retired: [welder], cancelled: [seam] }
    duration: 3min
    allocation: { heartbeat: 5s }
    agents:
      - { name: lifter, skills: [lift], at: [1, 1], speed: 1m/s }
      - { name: welder, skills: [weld, lift], at: [9, 1], home: [9, 9], speed: 1m/s, budget: 10 }
    tasks:
      - { name: unload, at: [5, 1], duration: 10s }
      - { name: stack, at: [5, 5], duration: 10s, only: [lifter], arriveBy: 20s }
      - { name: frame, skills: [lift, weld], team: true, at: [8, 2], duration: 10s, after: [unload] }
      - { name: seam, skills: [weld], at: [8, 4], duration: 5s, need: 2, cost: 3, known: 8s, release: 20s, due: 40s }
  - { <<: *base, name: worth, x-for: tasks...(value|decay), allocation: { heartbeat: 5s, objective: { worth: 1 } } }
  - { <<: *base, name: expired, x-for: ignoreDeadlines,
      tasks: [{ name: unload, duration: 20s }, { name: stack, duration: 20s, after: [unload], deadline: 30s }] }
  - { <<: *base, name: radio, x-for: dispatcher, x-try: { dispatcher.at: [-9, 0] }, network: { range: 15m },
      dispatcher: { at: [5, 5] } }
  - <<: *base
    name: drawn
    x-for: (agents|tasks)...(count|area)
    agents: [{ name: robot, count: 2, area: [[1, 1], [9, 9]], speed: 1m/s }]
    tasks: [{ name: target, count: 3, area: [[1, 1], [9, 9]], duration: 10s, known: 8s }]
  - <<: *base
    name: ranges
    x-for: tasks...random
    agents: [{ name: robot, count: 2, budget: 7 }]
    tasks:
      - { name: target, count: 4, random: { duration: [10s, 20s], cost: [1, 9], need: [2, 4], arrival: [5s, 9s] } }
