taskswarm: 1
kind: workflow
name: broken
duration: 5min
network: { latency: 1ms }
allocation: { strategy: adaptive, arms: [adaptive, heft, cbba] }
units:
  - { name: fast, speed: 2, cores: 2, storage: 1GB, bandwidth: 80Mbit/s }
tasks:
  - { name: fetch, work: 4 }
