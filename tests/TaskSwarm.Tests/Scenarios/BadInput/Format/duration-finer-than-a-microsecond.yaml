taskswarm: 1
kind: patrol
name: by-night
duration: 0.0000005s
guards:
  count: 4
