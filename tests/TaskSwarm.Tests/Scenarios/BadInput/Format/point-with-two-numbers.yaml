taskswarm: 1
kind: patrol
name: by-night
duration: 60s
guards:
  count: 4
points: [[0, 0, 10], [5, 5]]
