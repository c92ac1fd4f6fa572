taskswarm: 1
kind: patrol
name: by-night
duration: 2 fortnights
guards:
  count: 4
