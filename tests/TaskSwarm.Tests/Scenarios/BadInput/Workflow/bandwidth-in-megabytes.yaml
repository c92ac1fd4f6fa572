taskswarm: 1
kind: workflow
name: broken
duration: 5min
network: { latency: 1ms }
units: [{ name: fast, bandwidth: 10MB }]
tasks:
  - { name: fetch, work: 4 }
  - { name: clean, work: 6, inputs: [{ from: fetch, bytes: 10MB }] }
