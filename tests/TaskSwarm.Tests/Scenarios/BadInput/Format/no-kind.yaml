taskswarm: 1
name: by-night
duration: 60s
guards:
  count: 4
