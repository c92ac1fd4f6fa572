taskswarm: 1
kind: model-collaboration
name: broken
duration: 1h
network: { latency: 20ms, jitter: 600ms }
members:
  - { name: station, count: 4, dropOut: 5% }
  - { name: liar, poison: { factor: -1 }, hidden: [8] }
collaboration: { protocol: data-sharing, every: 1s, learnAt: 2h }
