taskswarm: 1
kind: patrol
name: 2026
duration: 60s
guards:
  count: 4
