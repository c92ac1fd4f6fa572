measure: [bestKnown]
situations:
  - &base
    taskswarm: 1
    kind: manufacturing
    name: shop
    x-fork: 2min
    x-try: { retired: [mill-1], cancelled: [sill] }
    duration: 3h
    allocation: { heartbeat: 2min }
    machines: [{ name: saw }, { name: paint }, { name: mill, count: 2 }]
    setups: [{ on: saw, from: blue, to: red, takes: 1min }, { on: paint, from: red, to: blue, takes: 4min }]
    jobs:
      - { name: door, family: red, operations: [{ on: saw, takes: 5min }, { on: paint, takes: 15min }] }
      - { name: sill, family: blue, release: 5min, due: 20min,
          operations: [{ on: "mill*", takes: 5min }, { on: paint, takes: 25min }] }
    products:
      - { name: peg, every: 10min, until: 40min, operations: [{ on: saw, takes: 1min }, { on: paint, takes: 1min }] }
      - { name: rail, at: [6min, 9min], family: red, due: 20min,
          operations: [{ on: saw, takes: 2min }, { on: paint, takes: 20min }] }
    shifts: { every: 1h, open: [{ from: 0s, for: 40min }] }
    buffers: { size: 1, longest: 10min }
  - &upkeep
    <<: *base
    name: upkeep
    x-for: breakdowns|maintenance|wear
    x-try: { breakdowns.on: saw, "maintenance[].on": saw, "condition[].on": saw }
    breakdowns: { on: "*", mtbf: 1h, mttr: 10min }
    maintenance: [{ on: paint, at: 20min, takes: 5min }]
    wear: { after: 20min, takes: 2min }
  - <<: *base
    name: condition
    x-for: condition
    x-try: { "condition[].on": saw }
    condition: [{ on: paint, life: 1h, mtbf: 40min, mttr: 5min, takes: 3min, threshold: 50%, every: 5min }]
