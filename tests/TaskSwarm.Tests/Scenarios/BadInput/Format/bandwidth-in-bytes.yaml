taskswarm: 1
kind: patrol
name: by-night
duration: 60s
guards:
  count: 4
network: {bandwidth: 10MB/s}
