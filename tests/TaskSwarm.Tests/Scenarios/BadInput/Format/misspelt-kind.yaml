taskswarm: 1
kind: petrol
name: by-night
duration: 60s
guards:
  count: 4
