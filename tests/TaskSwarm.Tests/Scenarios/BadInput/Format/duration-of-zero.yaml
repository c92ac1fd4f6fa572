taskswarm: 1
kind: patrol
name: by-night
duration: 0s
guards:
  count: 4
