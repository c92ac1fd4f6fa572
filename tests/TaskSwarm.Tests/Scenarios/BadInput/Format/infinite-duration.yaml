taskswarm: 1
kind: patrol
name: by-night
duration: .inf
guards:
  count: 4
