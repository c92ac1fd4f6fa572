# The town and its riders are invented.
taskswarm: 1
kind: logistics
name: minibuses
description: Electric minibuses take riders across a town in at most 30 minutes, and share one plug.
duration: 20h

allocation: { heartbeat: 2min }

depots: { yard: [0km, 0km] }
places: { yard: { capacity: 1 } }    # plugs
vehicles:
  - { name: bus, count: 5, depot: yard, speed: 30km/h, detour: 1.3, capacity: { seats: 8 }, shift: 07:00-15:00,
      range: 60km, chargeTime: 40min, charge: 60%, costPerKm: 0.3 }

maxRide: 30min
arrivals:
  every: 6min
  during: 07:00-12:00
  area: { centre: [0km, 0km], radius: 4km }
  load: { seats: 1 }
  pickups: 100%
  service: 1min
  within: 60min
  expected: false
