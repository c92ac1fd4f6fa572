situations:
  - &base
    taskswarm: 1
    kind: content-delivery
    name: caches
    x-fork: 5s
    duration: 20s
    network: { latency: 5ms, bandwidth: 200Mbit/s, loss: 5%, links: [{ from: origin, to: "edge*", latency: 60ms }] }
    caches: [{ name: edge, count: 4 }]
    delivery: { contents: { count: 20, size: { from: 500kB, to: 1MB } }, storage: 3MB, every: 4s, lots: 4, rounds: 4,
                drift: { every: 4s, share: 50% } }
