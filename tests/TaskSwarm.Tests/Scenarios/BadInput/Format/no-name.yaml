taskswarm: 1
kind: patrol
duration: 60s
guards:
  count: 4
