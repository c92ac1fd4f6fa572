taskswarm: 1
kind: workflow
name: broken
duration: 5min
network: { latency: 1ms }
planning: 0s
units:
  - { name: fast, cores: 0, storage: 5 }
  - { name: slow, sped: 2 }
tasks:
  - { name: fetch, work: -1, known: 5 }
  - { name: clean, inputs: [{ form: fetch, bytes: 10MB }], due: soon }
stragglers: { factor: [2] }
jobs: { templates: {}, phases: [] }
