taskswarm: 1
kind: patrol
name: ""
duration: soon
seed: -3
guards:
  count: 0
  mass: 5
  spede: 3m/s
network:
  latency: 0ms
  loss: 120%
faults:
  - {at: 10s, crush: guard-1}
