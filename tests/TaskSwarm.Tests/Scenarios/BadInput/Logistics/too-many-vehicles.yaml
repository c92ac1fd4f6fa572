taskswarm: 1
kind: logistics
name: broken
duration: 10h
depots:
  north: [0m, 4km]
vehicles:
  - {name: van0, count: 100000, depot: north, speed: 40km/h, capacity: {kg: 600}}
  - {name: van1, count: 100000, depot: north, speed: 40km/h, capacity: {kg: 600}}
  - {name: van2, count: 100000, depot: north, speed: 40km/h, capacity: {kg: 600}}
  - {name: van3, count: 100000, depot: north, speed: 40km/h, capacity: {kg: 600}}
  - {name: van4, count: 100000, depot: north, speed: 40km/h, capacity: {kg: 600}}
  - {name: van5, count: 100000, depot: north, speed: 40km/h, capacity: {kg: 600}}
  - {name: van6, count: 100000, depot: north, speed: 40km/h, capacity: {kg: 600}}
  - {name: van7, count: 100000, depot: north, speed: 40km/h, capacity: {kg: 600}}
  - {name: van8, count: 100000, depot: north, speed: 40km/h, capacity: {kg: 600}}
  - {name: van9, count: 100000, depot: north, speed: 40km/h, capacity: {kg: 600}}
  - {name: van10, count: 100000, depot: north, speed: 40km/h, capacity: {kg: 600}}
requests:
  - {name: flowers, load: {kg: 2}, delivery: {at: [3km, 2km], window: [1h, 4h]}}
