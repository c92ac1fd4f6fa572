taskswarm: 1
kind: logistics
name: broken
duration: 10h
depots:
  north: [0m, 4km]
vehicles:
  - {name: van, count: 2, depot: north, speed: 40km/h, capacity: {kg: 600}}
requests:
  - {name: flowers, load: {kg: 2}, delivery: {at: [3km, 2km], window: [1h, 4h]}}
faults:
  - {at: 1h, crash: van-3}
