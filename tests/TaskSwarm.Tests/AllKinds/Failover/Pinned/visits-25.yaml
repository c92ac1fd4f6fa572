taskswarm: 1
kind: formation-flight
name: visit
seed: 25
duration: 30min
allocation: { strategy: contract-net, objective: { response: 1 } }
drones: [{ maxSpeed: 18m/s, battery: 12Wh, start: { pads: [[0, 0, 0], [0, 6, 0], [0, 12, 0], [0, 18, 0], [0, 24, 0]] } }]
control: { tick: 100ms }
wind: { mean: [1, 0, 0], gust: 2m/s }
obstacles: []
pads: []
formations: { vee: { shape: vee } }
mission:
  at: [10, 0, 25]
  legs: [{ formation: vee }, { visit: [{ at: [98, 58, 13], stay: 16s }, { at: [60, -40, 20], stay: 4s, known: 39s }, { at: [116, 56, 17], stay: 14s, known: 50s }, { at: [54, -60, 40], stay: 15s, known: 56s }, { at: [133, -17, 45], stay: 8s, known: 82s }, { at: [121, -15, 42], stay: 18s, known: 23s }, { at: [130, 32, 33], stay: 18s, known: 38s }, { at: [24, -14, 14], stay: 16s, known: 56s }, { at: [78, -47, 25], stay: 4s, known: 16s }, { at: [118, 12, 43], stay: 7s }, { at: [31, 53, 16], stay: 19s }, { at: [141, 33, 25], stay: 10s }, { at: [110, 0, 49], stay: 15s }, { at: [82, 36, 13], stay: 20s, known: 10s }] }, { visit: [{ at: [44, -57, 48], stay: 0s }, { at: [39, 42, 25], stay: 0s, known: 12s }, { at: [67, -25, 25], stay: 0s, known: 54s }, { at: [69, -25, 25], stay: 0s, known: 71s }, { at: [49, 29, 17], stay: 0s, known: 42s }, { at: [141, 53, 28], stay: 0s }, { at: [91, -41, 20], stay: 0s, known: 19s }, { at: [27, -23, 11], stay: 0s }, { at: [145, 39, 47], stay: 0s }, { at: [78, -1, 38], stay: 0s }, { at: [33, -48, 41], stay: 0s }, { at: [86, -37, 16], stay: 0s }] }, { formation: vee }, { land: home }]
