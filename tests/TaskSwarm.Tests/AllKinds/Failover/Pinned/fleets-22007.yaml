taskswarm: 1
kind: logistics
name: day
seed: 374119
duration: 51000s
planning: 1min
network: { latency: 0.00034s, links: [{ from: "*", to: "van0*", latency: 0.021s }] }
allocation: { strategy: contract-net, heartbeat: 20s }
depots: { hub0: [-155m, 85m] }
vehicles:
  - { name: van0, count: 4, depot: hub0, speed: 5km/h, detour: 1.3, turnaround: 278s, capacity: { kg: 145 }, fixedCost: 30, costPerKm: 8.1 }
requests:
  - { name: o1, load: { kg: 6 }, release: 1384s, delivery: { at: [-281m, 452m], service: 139s } }
  - { name: o2, load: { kg: 40 }, release: 2535s, delivery: { at: [338m, -175m], service: 139s } }
  - { name: o3, load: { kg: 51 }, release: 2381s, delivery: { at: [-320m, 200m], service: 139s } }
  - { name: o4, load: { kg: 24 }, release: 254s, delivery: { at: [167m, 282m], service: 139s } }
  - { name: o5, load: { kg: 77 }, release: 241s, delivery: { at: [-366m, -407m], service: 139s } }
  - { name: o6, load: { kg: 72 }, release: 504s, delivery: { at: [395m, -235m], service: 139s } }
  - { name: o7, load: { kg: 43 }, release: 1336s, delivery: { at: [126m, -469m], service: 139s } }
  - { name: o8, load: { kg: 6 }, release: 426s, delivery: { at: [454m, -224m], service: 139s } }
  - { name: o9, load: { kg: 26 }, release: 1972s, delivery: { at: [100m, -458m], service: 139s } }
  - { name: o10, load: { kg: 23 }, release: 415s, delivery: { at: [-302m, 471m], service: 139s } }
  - { name: o11, load: { kg: 58 }, release: 713s, delivery: { at: [203m, 219m], service: 139s } }
  - { name: o12, load: { kg: 15 }, release: 952s, delivery: { at: [-383m, 413m], service: 139s } }
  - { name: o13, load: { kg: 19 }, release: 488s, delivery: { at: [3m, -102m], service: 139s } }
  - { name: o14, load: { kg: 29 }, release: 2403s, delivery: { at: [299m, 123m], service: 139s } }
