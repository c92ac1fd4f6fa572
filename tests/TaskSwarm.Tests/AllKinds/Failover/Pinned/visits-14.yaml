taskswarm: 1
kind: formation-flight
name: visit
seed: 14
duration: 30min
allocation: { initiator: peers, strategy: sequential-auction, objective: { response: 1 } }
drones: [{ maxSpeed: 18m/s, battery: 50Wh, start: { pads: [[0, 0, 0], [0, 6, 0], [0, 12, 0]] } }, { maxSpeed: 18m/s, battery: 50Wh, start: { pads: [[0, 18, 0]] } }]
control: { tick: 100ms }
wind: { mean: [2, 0, 0], gust: 1m/s }
obstacles: []
pads: []
formations: { vee: { shape: vee } }
mission:
  at: [10, 0, 25]
  legs: [{ visit: [{ at: [101, 3, 35], stay: 2s }, { at: [92, -5, 44], stay: 3s }, { at: [67, 37, 48], stay: 5s }, { at: [29, -42, 26], stay: 0s }, { at: [128, -18, 46], stay: 3s }, { at: [104, -1, 24], stay: 3s }, { at: [99, -11, 47], stay: 2s }, { at: [37, -47, 41], stay: 4s }] }, { land: home }]
