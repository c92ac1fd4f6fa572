taskswarm: 1
kind: patrol
name: by-night
duration: 36500d
guards:
  count: 4
