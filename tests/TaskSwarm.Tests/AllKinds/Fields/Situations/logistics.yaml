describe: ["vehicles[].id", "vehicles[].breaks[].id", "requests[].pickup.id", "requests[].pickup.address",
           "requests[].delivery.id", "requests[].delivery.address", background.picture, background.southWest,
           background.northEast, background.lines, "vehicles[].description", "vehicles[].breaks[].description",
           "history[].pickup.id", "history[].pickup.address", "history[].delivery.id", "history[].delivery.address",
           "vehicles[].notes", "requests[].notes"]
unproven:
  "history[].pickup.node": is read as that of a request
  "history[].delivery.node": is read as that of a request
  "history[].pickup.daily": is read as that of a request
  "history[].delivery.daily": is read as that of a request
measure: [bestKnown.vehicles, bestKnown.distance, "vehicles[].costPerDay", fromPlan.central]
situations:
  - &base
    taskswarm: 1
    kind: logistics
    name: town
    x-fork: 20min
    duration: 8h
    allocation: { heartbeat: 10min }
    reauction: { rounds: 2, dayRounds: 2 }
    depots: { south: [1km, -4km], north: [1km, 4km] }
    vehicles:
      - { name: bike, depot: south, speed: 15km/h, capacity: { kg: 10 }, end: north }
      - { name: van, depot: north, speed: 30km/h, capacity: { kg: 100 }, shift: [30min, 6h], skills: [cold],
          breaks: [{ window: [1h, 2h], duration: 20min }] }
    requests:
      - { name: letter, load: { kg: 1 }, depot: south, delivery: { at: [2km, -1km] } }
      - { name: sofa, load: { kg: 90 }, depot: north, delivery: { at: [-5km, 3km], windows: [[1h, 2h], [3h, 4h]] } }
      - { name: desk, load: { kg: 90 }, depot: north, delivery: { at: [-4km, 3km] } }
      - { name: crate, load: { kg: 20 }, pickup: { at: [2km, 3km], windows: [[2h, 3h], [4h, 5h]] } }
      - { name: fish, load: { kg: 8 }, release: 40min, requires: [cold],
          pickup: { at: [1km, 1km], window: [1h, 3h] }, delivery: { at: [3km, 2km], window: [2h, 4h] } }
    traffic: [{ during: [30min, 3h], factor: 0.5, area: { centre: [1km, 3km], radius: 4km }, vehicles: van }]
    bestKnown: { vehicles: 2, distance: 30 }
    x-try: { "traffic[].vehicles": bike, retired: [bike], cancelled: [crate], districts: 2 }
  - &roads
    <<: *base
    name: roads
    x-for: travel|vehicles...(profile|speedFactor)
    x-try: { travel.matrix: far.csv, travel.distances: far.csv, "travel.hours[].matrix": far.csv,
             travel.profiles.*.matrix: far.csv, travel.profiles.*.distances: far.csv,
             "travel.profiles.*.hours[].matrix": far.csv }
    depots: { hub: [0, 0] }
    traffic: []
    travel:
      <<: &times { matrix: near.csv, distances: near.csv, hours: [{ during: [30min, 2h], factor: 0.5 }] }
      places: [[0, 0], [200, 0], [200, 200]]
      timeUnit: 1s
      lengthUnit: 1m
      profiles: { bike: { <<: *times, hours: [{ during: [30min, 2h], factor: 0.4 }] } }
    vehicles: [{ name: van, depot: hub, skills: [cold] }, { name: bike, depot: hub, profile: bike, skills: [slim] }]
    requests:
      - { name: fish, release: 1h, requires: [cold], delivery: { at: [200, 0] } }
      - { name: letter, release: 1h, requires: [slim], delivery: { at: [200, 200] } }
  - <<: *base
    name: streets
    x-for: travel.(streets|speeds|lorry|closed)|vehicles...(tonnes|height|width)
    x-try: { travel.streets: one-way.osm.pbf, travel.lorryTonnes: 40, travel.lorryHeight: 5m,
             "vehicles[].tonnes": 40, "vehicles[].height": 5m, "vehicles[].width": 4m,
             "travel.closed[].street": West, "travel.closed[].at": [2500, 0], "travel.closed[].during": [0s, 5h] }
    origin: { lat: 0, lon: 10 }
    depots: { hub: [0, 0] }
    traffic: []
    travel:
      streets: limits.osm.pbf
      speeds: { primary: 30km/h }
      closed: [{ at: [1km, 500], during: [1h, 2h] }, { street: North, during: [1h, 2h] },
               { at: [500, 0], during: [0s, 1min] }]
    vehicles: [{ name: van, depot: hub, profile: lorry }]
    requests: [{ name: fish, release: 1h, delivery: { at: [3km, 0] } }]
  - <<: *base
    name: only-way
    x-for: travel.closed...street
    x-try: { "travel.closed[].street": West }
    origin: { lat: 0, lon: 10 }
    depots: { hub: [0, 0] }
    traffic: []
    travel: { streets: one-way.osm.pbf, closed: [{ street: North, during: [1h, 2h] }] }
    vehicles: [{ name: van, depot: hub }]
    requests: [{ name: fish, release: 1h, delivery: { at: [3km, 0] } }]
  - <<: *base
    name: queues
    x-for: places|vehicles...charge$
    x-try: { "vehicles[].charge": 10%, places.*.at: [9km, 9km] }
    traffic: []
    depots: { hub: [0, 0] }
    places: { hub: { capacity: 1, loading: 10min }, mall: { at: [5km, 0km], capacity: 1 } }
    vehicles:
      - { name: van, count: 2, depot: hub, speed: 30km/h, shift: [30min, 6h], capacity: { kg: 1 }, range: 20km,
          charge: 90% }
    requests:
      - { name: tea, load: { kg: 1 }, delivery: { at: [5km, 0km], window: [0h, 1h], service: 30min } }
      - { name: rice, load: { kg: 1 }, delivery: { at: [5km, 0km], window: [0h, 1h], service: 30min } }
  - <<: *base
    name: goods
    x-for: apart|requests...goods|places.*unloading
    x-try: { apart: [[food, glass]], "requests[].goods": glass }
    traffic: []
    depots: { hub: [0, 0] }
    places: { hub: { unloading: 10min } }
    apart: [[food, solvent]]
    vehicles: [{ name: van, depot: hub, speed: 30km/h, shift: [2h, 6h] }]
    requests:
      - { name: peel, release: 1h, goods: food, load: { kg: 1 }, pickup: { at: [5km, 0km] } }
      - { name: drum, release: 1h, goods: solvent, load: { kg: 1 }, pickup: { at: [6km, 0km] } }
  - <<: *base
    name: days
    x-for: days|chargers|lateService|vehicles...chargeTime|requests.*daily
    duration: 2d
    days: 2
    traffic: []
    allocation: { heartbeat: 1h }
    chargers: { kiosk: [9km, 5km] }
    vehicles: [{ name: van, depot: north, speed: 30km/h, shift: [0h, 6h], range: 20km, chargeTime: 30min }]
    requests:
      - { name: far, release: 1h, delivery: { at: [15km, 4km] } }
      - { name: next, release: 7h, pickup: { at: [1km, 1km], window: [1h, 3h], daily: true },
          delivery: { at: [3km, 2km], window: [2h, 4h], daily: true } }
  - <<: *base
    name: parking
    x-for: earlySetup
    requests: [{ name: fish, release: 1h, delivery: { at: [3km, 2km], window: [2h, 4h], setup: 10min } }]
  - <<: *base
    name: overloaded
    x-for: sumPriorities|defaultDepot
    x-try: { defaultDepot: south }
    traffic: []
    reauction: { rounds: 20, dayRounds: 2 }
    vehicles: [{ name: van, depot: north, speed: 30km/h, capacity: { kg: 100 }, shift: [30min, 6h], turnaround: 6h }]
    requests:
      - { name: sofa, load: { kg: 90 }, priority: 3, delivery: { at: [-5km, 3km] } }
      - { name: desk, load: { kg: 50 }, priority: 2, delivery: { at: [-4km, 3km] } }
      - { name: shelf, load: { kg: 50 }, priority: 2, delivery: { at: [-3km, 3km] } }
  - <<: *base
    name: drone
    x-for: vehicles...mass
    traffic: []
    vehicles:
      - { name: drone, depot: north, speed: 50km/h, capacity: { kg: 6 }, range: 20km, mass: 4kg, chargeTime: 30min }
    requests:
      - { name: heavy, release: 1h, load: { kg: 5 }, delivery: { at: [4km, 0] } }
      - { name: next, release: 1h, load: { kg: 5 }, delivery: { at: [0, 4km] } }
  - &bare
    taskswarm: 1
    kind: logistics
    name: instance
    x-for: instance
    x-try: { instance: wide.txt }
    x-fork: 11min
    duration: 8h
    allocation: { heartbeat: 10min }
    reauction: { rounds: 2 }
    instance: narrow.txt
  - <<: *base
    name: tours
    x-for: vehicles...turnaround|matrix
    x-try: { matrix: named.csv, "vehicles[].turnaround": 1h }
    traffic: []
    depots: { hub: [0, 0] }
    vehicles: [{ name: van, depot: hub, speed: 30km/h }]
    requests: [{ name: sofa, delivery: { at: [9km, 0] } }, { name: desk, release: 1h, delivery: { at: [0, 9km] } }]
  - <<: *base
    name: limits
    x-for: vehicles...(allBreaks|maxTasks|maxDriving)|requests...takeBack
    x-try: { "vehicles[].maxTasks": 0, "vehicles[].maxDriving": 10min }
    traffic: []
    vehicles:
      - { name: van, depot: north, speed: 30km/h, capacity: { kg: 10 }, shift: [1h, 2h],
          breaks: [{ window: [1h, 2h], duration: 45min }] }
    requests: [{ name: keg, load: { kg: 5 }, takeBack: { kg: 2 }, delivery: { at: [9km, 4km] } }]
  - <<: *base
    name: rests
    x-for: vehicles...breakAfter
    traffic: []
    vehicles: [{ name: van, depot: north, speed: 30km/h, breakAfter: { work: 1h, driving: 40min, takes: 15min } }]
    requests: [{ name: far, delivery: { at: [25km, 4km], service: 40min } }]
  - <<: *base
    name: exchanges
    x-for: reauction
    traffic: []
    reauction: { rounds: 2, dayRounds: 12, clusterSize: 2 }
    vehicles: [{ name: van, count: 2, depot: north, speed: 30km/h, maxStops: 2, shift: [2h, 6h] }]
    requests:
      - { name: a, release: 1h, delivery: { at: [9km, 4km] } }
      - { name: b, release: 61min, delivery: { at: [-9km, 5km] } }
      - { name: c, release: 62min, delivery: { at: [9km, 5km] } }
      - { name: d, release: 63min, delivery: { at: [-9km, 6km] } }
  - <<: *base
    name: planning
    x-for: reauction.rounds
    x-fork: 1ms
  - <<: *base
    name: crowded
    x-for: reauction.rounds
    traffic: []
    reauction: { rounds: 4, dayRounds: 2 }
    vehicles: [{ name: van, count: 2, depot: north, speed: 30km/h, maxTasks: 1, shift: [2h, 6h] }]
    requests:
      - &late { name: a, release: 1h, delivery: { at: [9km, 4km] } }
      - { <<: *late, name: b }
      - { <<: *late, name: c }
      - { <<: *late, name: d }
  - <<: *base
    name: kept
    x-for: fromPlan.(file|asIs|movePrice)
    x-try: { fromPlan.file: together.csv, fromPlan.movePrice: 0 }
    traffic: []
    fromPlan: { file: apart.csv }
    vehicles: &pair [{ name: van, count: 2, depot: north, speed: 30km/h, shift: [2h, 6h] }]
    requests: &neighbours [{ name: a, delivery: { at: [9km, 4km] } }, { name: b, delivery: { at: [9km, 5km] } }]
  - <<: *base
    name: pinned
    x-for: fromPlan.pinned
    x-try: { fromPlan.pinned: van-1 }
    traffic: []
    fromPlan: { file: apart.csv, movePrice: 0 }
    vehicles: *pair
    requests: *neighbours
  - <<: *base
    name: columns
    x-for: fromPlan.columns
    x-try: { fromPlan.columns: { vehicle: spare } }
    traffic: []
    fromPlan: { file: spare.csv, columns: { vehicle: vehicle } }
    vehicles: *pair
    requests: *neighbours
  - <<: *base
    name: timed
    x-for: fromPlan.(timed|central)
    x-try: { fromPlan.timed: false, fromPlan.central: true }
    traffic: []
    fromPlan: { file: timed.csv, asIs: true }
    vehicles: *pair
    requests: *neighbours
  - <<: *base
    name: varied
    x-for: variation
    x-try: { variation.notAtHome: 0%, variation.breakdowns: 0%, variation.lateOrders: 0%, variation.areaSize: 100m }
    traffic: []
    variation: { day: 1, notAtHome: 100%, breakdowns: 100%, lateOrders: 100%, lateBy: 5min }
    vehicles: *pair
    requests: [{ name: a, delivery: { at: [9km, 4km], service: 10min } }, { name: b, delivery: { at: [40km, 4km] } }]
  - <<: *base
    name: sampled
    x-for: variation.onTime
    x-try: { variation.onTime: 50% }
    sampleDay: 1
    variation: { day: 1, onTime: 99% }
    vehicles: [{ name: van, depot: north, speed: 30km/h, costPerHour: 20 }]
    requests:
      - { name: a, delivery: { at: [20km, 4km], window: [2h, 125min] } }
      - { name: b, delivery: { at: [1km, 24km], window: [5h, 305min] } }
  - <<: *base
    name: dated
    x-for: date
    x-try: { date: 2026-03-03 }
    start: 2026-03-02
    traffic: []
    vehicles: *pair
    requests:
      - { name: a, delivery: { at: [9km, 4km], window: [2026-03-02 01:00, 2026-03-02 03:00] } }
      - { name: b, delivery: { at: [5km, 4km], window: [2026-03-03 01:00, 2026-03-03 03:00] } }
  - <<: *base
    name: uneven
    x-for: balance
    x-try: { balance: 1000 }
    traffic: []
    vehicles: *pair
    requests:
      - { name: a, delivery: { at: [9km, 4km], service: 1h } }
      - { name: b, delivery: { at: [9km, 5km], service: 1h } }
  - <<: *base
    name: broken
    x-for: handover
    traffic: []
    faults: [{ at: 25min, crash: van-1, permanent: true }]
    vehicles: [{ name: van, count: 2, depot: north, speed: 30km/h }]
    requests: [{ name: a, load: { kg: 1 }, delivery: { at: [30km, 4km] } }]
  - <<: *base
    name: again
    x-for: fromPlan.now|vehicles...position
    x-try: { fromPlan.now: 3min, "vehicles[].position": [2km, 5km] }
    traffic: []
    fromPlan: { file: so-far.csv, now: 5min }
    vehicles: [{ name: van, depot: north, speed: 30km/h, position: [3km, 4km] }]
    requests: [{ name: a, delivery: { at: [30km, 4km] } }]
  - <<: *base
    name: arriving
    x-for: arrivals
    traffic: []
    vehicles: [{ name: van, depot: north, speed: 30km/h, capacity: { kg: 2 } }]
    requests: [{ name: a, delivery: { at: [2km, 4km] } }]
    arrivals: { every: 15min, during: [0h, 1h], area: { centre: [1km, 1km], radius: 4km }, load: { kg: 1 }, within: 2h }
  - <<: *base
    name: expected
    x-for: history
    x-try:
      "history[].day": b
      "history[].release": 7h
      "history[].load": { kg: 500 }
      "history[].depot": south
      "history[].requires": cold
      "history[].pickup.at": [-900km, 4km]
      "history[].pickup.window": [0s, 1min]
      "history[].pickup.windows": [[0s, 1min]]
      "history[].pickup.service": 9h
      "history[].pickup.setup": 9h
      "history[].delivery.at": [-900km, 4km]
      "history[].delivery.window": [0s, 1min]
      "history[].delivery.windows": [[0s, 1min]]
      "history[].delivery.service": 9h
      "history[].delivery.setup": 9h
    depots: { south: [1km, -900km], north: [1km, 4km] }
    traffic: []
    vehicles:
      - { name: van, depot: north, speed: 30km/h, capacity: { kg: 10 }, shift: [0h, 6h], turnaround: 5min }
      - { name: bike, depot: south, speed: 15km/h, capacity: { kg: 1 }, shift: [0h, 1min], skills: [cold] }
    requests: [{ name: a, release: 30min, load: { kg: 1 }, depot: north, delivery: { at: [9km, 4km] } }]
    history:
      - { day: a, release: 1h, load: { kg: 1 }, depot: north, delivery: { at: [9km, 5km] } }
      - { day: a, release: 2h, load: { kg: 1 }, pickup: { at: [8km, 4km] }, delivery: { at: [9km, 3km] } }
