taskswarm: 1
kind: workflow
name: broken
duration: 5min
network: { latency: 1ms }
units:
  - { name: fast, speed: 2, cores: 2, storage: 1GB, bandwidth: 80Mbit/s }
  - { name: slow, count: 2 }
jobs:
  most: 50
  templates:
    query:
      due: 5s
      tasks: [{ name: answer, work: 1 }]
  phases:
    - { name: calm, for: 1min }
    - { name: calm, for: 1min, arrivals: [{ job: query, at: [30s, 90s] }] }
