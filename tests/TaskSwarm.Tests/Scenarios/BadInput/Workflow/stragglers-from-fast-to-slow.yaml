taskswarm: 1
kind: workflow
name: broken
duration: 5min
network: { latency: 1ms }
units:
  - { name: fast, speed: 2, cores: 2, storage: 1GB, bandwidth: 80Mbit/s }
  - { name: slow, count: 2 }
tasks:
  - { name: fetch, work: 4 }
  - { name: clean, work: 6, inputs: [{ from: fetch, bytes: 10MB }] }
stragglers: { share: 10%, factor: [4, 2] }
