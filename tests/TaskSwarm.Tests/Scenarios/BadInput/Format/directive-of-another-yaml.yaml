%YAML 3.0
---
taskswarm: 1
kind: patrol
name: by-night
duration: 60s
guards:
  count: 4
