taskswarm: 1
kind: workflow
name: broken
duration: 5min
network: { latency: 1ms }
units:
  - { name: fast, speed: 2, cores: 2, storage: 1GB, bandwidth: 80Mbit/s }
  - { name: slow, count: 2 }
jobs:
  templates:
    query:
      tasks: [{ name: ask, work: 1, after: [answer] }, { name: answer, work: 1, after: [ask], only: [fats] }]
  phases: [{ name: calm, for: 1min, arrivals: [{ job: query, at: 1s }] }]
