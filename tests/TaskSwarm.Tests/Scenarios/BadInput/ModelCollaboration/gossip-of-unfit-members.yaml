taskswarm: 1
kind: model-collaboration
name: broken
duration: 1h
network: { latency: 20ms, jitter: 300ms }
members:
  - { name: model, count: 4, dropOut: 5% }
  - { name: liar, poison: { noise: 1 }, hidden: [8] }
collaboration: { protocol: gossip, graph: ring, timeout: 600ms }
