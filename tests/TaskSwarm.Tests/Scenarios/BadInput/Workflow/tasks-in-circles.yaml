taskswarm: 1
kind: workflow
name: broken
duration: 5min
network: { latency: 1ms }
units:
  - { name: fast, speed: 2, cores: 2, storage: 1GB, bandwidth: 80Mbit/s }
  - { name: slow, count: 2 }
tasks:
  - { name: start, work: 1 }
  - { name: a, work: 1, after: [start, c] }
  - { name: b, work: 1, after: [a] }
  - { name: c, work: 1, inputs: [{ from: b, bytes: 1MB }] }
  - { name: behind, work: 1, after: [c] }
  - { name: alone, work: 1, after: [behind, alone] }
