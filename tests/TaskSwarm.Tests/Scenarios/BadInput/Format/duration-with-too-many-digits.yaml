taskswarm: 1
kind: patrol
name: by-night
duration: 99999999999999999999999s
guards:
  count: 4
