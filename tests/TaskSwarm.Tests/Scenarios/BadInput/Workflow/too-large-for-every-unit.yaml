taskswarm: 1
kind: workflow
name: broken
duration: 5min
network: { latency: 1ms }
units:
  - { name: fast, speed: 2, cores: 2, storage: 1GB, bandwidth: 80Mbit/s }
  - { name: slow, count: 2 }
tasks:
  - { name: wide, work: 4, cores: 3 }
  - { name: skilled, work: 4, skills: [gpu] }
  - { name: stored, work: 4, storage: 2GB, only: [fast] }
