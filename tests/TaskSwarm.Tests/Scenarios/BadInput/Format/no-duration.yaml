taskswarm: 1
kind: patrol
name: by-night
guards:
  count: 4
