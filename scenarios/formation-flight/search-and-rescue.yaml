taskswarm: 1
kind: formation-flight
name: search-and-rescue
description: Five drones sweep a fenced field in strips, lose one, and call each other to the two people that they find.
seed: 5
duration: 6min
network: { latency: 20ms, jitter: 5ms, loss: 1%, range: 500m }

drones: { count: 5, start: { at: [-20, 0, 0] } }
wind: { mean: [3, 1, 0], gust: 1.5m/s }
control: { tick: 100ms }

obstacles:
  - { name: silo, cylinder: [80, 70, 0], radius: 6m, height: 40m }

fence:
  area: [[-40, -25], [190, -25], [190, 110], [110, 165], [-40, 150]]
  ceiling: 50m

search:
  area: [[0, 0], [170, 0], [170, 90], [100, 140], [0, 130]]
  swath: 22m
  height: 25m
  speed: 8m/s
  sensors:
    - { name: camera, detection: 70% }
    - { name: thermal, detection: 90%, drones: [drone-01, drone-02] }
  targets: [[130, 35], [40, 105]]
  call: 2                 # drones that are called to each find

faults:
  - { at: 25s, crash: drone-03, permanent: true }   # its strip is announced again
