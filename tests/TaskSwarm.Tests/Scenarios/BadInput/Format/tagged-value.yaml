taskswarm: 1
kind: patrol
name: by-night
duration: !duration 60s
guards:
  count: !!int 4
