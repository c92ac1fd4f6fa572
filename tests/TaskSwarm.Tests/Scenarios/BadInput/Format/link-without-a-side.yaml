taskswarm: 1
kind: patrol
name: by-night
duration: 60s
guards:
  count: 4
network:
  links:
    - {from: guard-1, latency: 5ms}
