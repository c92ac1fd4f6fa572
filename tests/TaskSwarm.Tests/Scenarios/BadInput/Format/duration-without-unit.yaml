taskswarm: 1
kind: patrol
name: by-night
duration: 60
guards:
  count: 4
