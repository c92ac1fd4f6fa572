taskswarm: 1
kind: patrol
name: by-night
duration: 60s
guards:
  count: 4
seed: 18446744073709551615
