taskswarm: 1
kind: patrol
name: by-night
duration: 60s
guards:
  count: 4
route: {type: line, radius: 5m}
