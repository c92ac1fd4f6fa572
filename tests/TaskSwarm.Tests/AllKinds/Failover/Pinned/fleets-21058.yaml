taskswarm: 1
kind: logistics
name: day
seed: 357986
duration: 63960s
planning: 1min
network: { latency: 0.00056s }
allocation: { strategy: sequential-auction, heartbeat: 49s }
depots: { hub0: [2m, 72m] }
vehicles:
  - { name: van0, count: 1, depot: hub0, skills: [cooling], speed: 5km/h, detour: 1.3, turnaround: 50s, capacity: { kg: 264 }, fixedCost: 30, costPerKm: 21 }
  - { name: van1, count: 1, depot: hub0, speed: 2.6km/h, detour: 1.3, turnaround: 50s, capacity: { kg: 187 }, fixedCost: 10, costPerKm: 11 }
requests:
  - { name: o1, load: { kg: 16 }, release: 3120s, delivery: { at: [27m, 94m], service: 25s } }
  - { name: o2, load: { kg: 19 }, release: 1586s, requires: [cooling], delivery: { at: [-155m, -178m], service: 25s } }
  - { name: o3, load: { kg: 11 }, requires: [cooling], delivery: { at: [-54m, 145m], service: 25s } }
  - { name: o4, load: { kg: 6 }, delivery: { at: [154m, -15m], service: 25s } }
  - { name: o5, load: { kg: 5 }, release: 1586s, delivery: { at: [20m, 12m], service: 25s } }
  - { name: o6, load: { kg: 68 }, release: 3120s, delivery: { at: [113m, -120m], service: 25s } }
  - { name: o7, load: { kg: 21 }, release: 1586s, requires: [cooling], delivery: { at: [48m, 19m], service: 25s } }
  - { name: o8, load: { kg: 18 }, release: 2396s, delivery: { at: [146m, -107m], service: 25s } }
  - { name: o9, load: { kg: 6 }, release: 1586s, delivery: { at: [148m, -64m], service: 25s } }
  - { name: o10, load: { kg: 72 }, release: 1586s, requires: [cooling], delivery: { at: [-130m, 19m], service: 25s } }
  - { name: o11, load: { kg: 13 }, release: 1586s, requires: [cooling], delivery: { at: [-123m, 94m], service: 25s } }
  - { name: o12, load: { kg: 14 }, release: 1586s, requires: [cooling], delivery: { at: [162m, 118m], service: 25s } }
  - { name: o13, load: { kg: 19 }, release: 2396s, requires: [cooling], delivery: { at: [42m, -171m], service: 25s } }
  - { name: o14, load: { kg: 41 }, release: 3120s, requires: [cooling], delivery: { at: [-146m, 23m], service: 25s } }
