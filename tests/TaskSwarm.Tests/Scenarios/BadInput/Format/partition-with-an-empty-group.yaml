taskswarm: 1
kind: patrol
name: by-night
duration: 60s
guards:
  count: 4
faults:
  - {at: 10s, partition: [[guard-1], []], for: 5s}
