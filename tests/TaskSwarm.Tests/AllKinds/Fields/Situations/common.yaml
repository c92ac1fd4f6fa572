describe: [name, description]
refuse: [taskswarm, kind]
unproven:
  origin: a fork has its places in metres already
  onError: needs an agent with a bug
  allocation.outside: needs a program that answers, as the tests of the Python package are
  allocation.bidders: needs a program with a bid of its own, as in OwnBidTests
  startedWith: only forks write it
  "squads[].onEscalation.state": &ignored has no effect, and the loader says so
  "squads[].onEscalation.checkpointEvery": *ignored
  "squads[].onEscalation.succession": *ignored
  "squads[].onEscalation.standby": *ignored
  "squads[].onEscalation.journal": *ignored
situations:
  - &base
    taskswarm: 1
    kind: assignment
    name: crew
    x-for: (?!supervision|squads|allocation.(population|generations|window|topo|table|arms|thinking|effort|known|sense))
    x-fork: 3s
    x-try: { "network.links[].from": b, "network.links[].to": b }
    duration: 1min
    planning: 1s
    network: { links: [{ from: dispatcher, to: a, latency: 30ms }] }
    allocation: { heartbeat: 1s }
    agents:
      - { name: a, at: [0, 0], speed: 2m/s }
      - { name: b, at: [9, 0], speed: 2m/s }
      - { name: c, at: [0, 9], speed: 1m/s }
    tasks:
      - { name: t1, at: [1, 1], duration: 6s }
      - { name: t2, at: [8, 1], duration: 7s, known: 4s, due: 9s }
      - { name: t3, at: [2, 7], duration: 3s, known: 4s, due: 9s }
      - { name: t4, at: [5, 5], duration: 5s, known: 4s }
      - { name: t5, at: [7, 9], duration: 4s, known: 4s }
      - { name: t6, at: [3, 1], duration: 2s, known: 4s }
      - { name: t7, at: [6, 2], duration: 8s, known: 15s }
  - <<: *base
    name: channel
    x-for: network.(burst|fading|hops)
    network: { loss: 20%, burst: 1s, fading: { distance: 12m } }
    dispatcher: { at: [0, 0] }
  - { <<: *base, name: narrow, x-for: network.shared, network: { bandwidth: 100kbit/s, shared: true } }
  - &fault
    <<: *base
    name: crash
    x-for: faults|allocation.(missed|maxRe)
    x-try: { "faults[](crash).crash": b, "faults[](cut).cut.between": b, "faults[](cut).cut.and": b,
             "faults[](partition).partition": [[b], [dispatcher]], "faults[](slow).slow": b,
             "faults[](silence).silence": b, "faults[](lie).lie": b, "faults[](mtbf).agents": b,
             allocation.maxReannouncements: 0 }
    faults: [{ at: 4s, crash: a, repair: 9s }]
  - { <<: *fault, name: cut, faults: [{ at: 4s, for: 9s, cut: { between: a } }] }
  - { <<: *fault, name: partition, faults: [{ at: 4s, for: 9s, partition: [[a], [dispatcher]] }] }
  - { <<: *fault, name: slow, faults: [{ at: 4s, for: 9s, slow: a, factor: 0.5 }] }
  - { <<: *fault, name: silence, x-for: faults|allocation.reply, faults: [{ at: 4s, for: 9s, silence: a }] }
  - { <<: *fault, name: lie, faults: [{ at: 4s, for: 9s, lie: a, factor: 0.5 }] }
  - { <<: *fault, name: random, faults: [{ mtbf: 8s, mttr: 2s, agents: a }] }
  - &supervised
    <<: *base
    name: supervised
    x-for: supervision|faults.*permanent
    x-try: { supervision.standby: c, "squads[].supervision.standby": c, "squads[].onEscalation.standby": c,
             "squads[].agents": c, supervision.journal: c, "squads[].supervision.journal": c,
             "squads[].onEscalation.journal": c }
    supervision: &policy { maxRestarts: 2, checkpointEvery: 2s }
    faults:
      - { at: 6s, crash: a }
      - { at: 9s, crash: a }
      - { at: 13s, crash: a }
      - { at: 14s, crash: dispatcher, permanent: true }
  - <<: *supervised
    name: squad
    x-for: squads...(supervision|name|agents)
    supervision: {}
    squads: [{ name: team, agents: [a, dispatcher], supervision: *policy }]
  - <<: *supervised
    name: escalation
    x-for: squads...(onEscalation|name)
    squads: [{ name: team, agents: [a, b], supervision: { policy: escalate }, onEscalation: *policy }]
  - <<: *supervised
    name: parent
    x-for: squads...parent
    squads:
      - { name: all, agents: [b] }
      - { name: other, agents: [c] }
      - { name: team, parent: all, agents: [a], supervision: { policy: escalate }, onEscalation: { policy: escalate } }
    x-try: { "squads[].parent": other }
  - { <<: *fault, name: paid, x-for: allocation.(payment|penalty),
      allocation: { heartbeat: 1s, payment: first-price, penalty: 2 } }
  - { <<: *base, name: directory, x-for: allocation.directory,
      allocation: { heartbeat: 1s, directory: { first: 1, renew: 2s } } }
  - { <<: *base, name: consensus, x-for: allocation.topology, allocation: { heartbeat: 1s, strategy: cbba } }
  - <<: *base
    name: peers
    x-for: allocation.(knownTo|senseWithin)
    network: {}
    allocation: { heartbeat: 1s, initiator: peers, knownTo: sensed, senseWithin: 3m }
  - { <<: *base, name: rounds, x-for: allocation.maxRounds,
      allocation: { heartbeat: 1s, strategy: iterated-contract-net } }
  - <<: *base
    name: search
    x-try: { allocation.objective.unplaced: 0 }
    x-for: allocation.(thinking|effort|objective)
    allocation: { heartbeat: 1s, strategy: genetic, population: 4, generations: 2, objective: { cost: 1 } }
  - <<: *base
    name: table
    x-for: allocation.table
    x-try: { allocation.table: { t1: a, t2: a, t3: a, t4: a, t5: a, t6: a, t7: b } }
    allocation: { heartbeat: 1s, strategy: static, rule: table,
                  table: { t1: a, t2: a, t3: a, t4: a, t5: a, t6: a, t7: a } }
  - <<: *base
    name: adaptive
    x-for: allocation.arms
    x-try: { allocation.arms: [spt, static] }
    allocation: { heartbeat: 1s, strategy: adaptive, arms: [spt, edd] }
  - &flight
    taskswarm: 1
    kind: formation-flight
    name: radio
    x-for: network.*range|supervision.(state|checkpoint)
    x-fork: 1s
    duration: 12s
    network: { links: [{ from: ground, to: drone-01, latency: 20ms }] }
    drones: { count: 2, start: { at: [0, 0, 10] } }
    formations: { line: { shape: line } }
    mission: { at: [0, 0, 12], legs: [{ formation: line, waypoints: [[0, 22, 12]] }] }
    faults: [{ at: 8s, crash: drone-01 }]
  - { <<: *flight, name: restarts, x-for: squads...supervision.(state|checkpoint),
      squads: [{ name: team, agents: "drone-*" }] }
  - <<: *base
    name: clock
    x-for: start$|timeZone
    x-try: { start: "2026-03-29T01:57", timeZone: Europe/Berlin }
    start: "2026-03-29T01:58"
    timeZone: UTC
    duration: 2h
    allocation: { heartbeat: 1min }
    tasks: [{ name: t1, release: "2026-03-29T03:02" }]
  - { <<: *base, name: optional, x-for: allocation.objective.unplaced, tasks: [{ name: t1, cost: 9, known: 4s }],
      allocation: { heartbeat: 1s, strategy: genetic, population: 4, generations: 2, objective: { cost: 1 } } }
  - &jobs
    taskswarm: 1
    kind: workflow
    name: genetic
    x-for: allocation.(population|generations)
    x-fork: 11s
    duration: 2min
    allocation: { heartbeat: 5s, strategy: genetic, population: 4, generations: 2 }
    units: [{ name: slow, count: 2 }, { name: fast, speed: 1.7 }]
    jobs:
      templates: { job: { tasks: [{ name: a, work: 3 }, { name: b, work: 5 }, { name: c, work: 4, after: [a] }] } }
      phases: [{ name: all, for: 1min, arrivals: [{ job: job, at: [2s, 2s, 2s], scale: [1, 2] }] }]
  - <<: *jobs
    name: memory
    x-for: allocation.window
    allocation: { heartbeat: 5s, strategy: adaptive, arms: [heft, static], window: 4 }
    jobs:
      templates: { job: { tasks: [{ name: a, work: 1 }, { name: b, work: 3 }] } }
      phases: [{ name: all, for: 90s, arrivals: [{ job: job, every: 4s }] }]
  - taskswarm: 1
    kind: formation-flight
    name: lost-drone
    x-for: faults.*then
    x-fork: 2s
    duration: 8s
    drones: { count: 2, start: { at: [0, 0, 10] } }
    control: { tick: 100ms, law: flocking }
    faults: [{ at: 4s, crash: drone-01, permanent: true, then: fall }]
  - <<: *flight
    name: outage
    x-for: faults...gps
    x-try: { "faults[](gps).gps": drone-02 }
    faults: [{ at: 4s, for: 5s, gps: drone-01 }]
