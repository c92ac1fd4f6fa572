taskswarm: 1
kind: patrol
name: by-night
duration: 60s
guards:
  count: 4
faults:
  - {mtbf: 2h, mttr: 5m, agents: "*"}
  - {mtbf: 1h, mttr: 5m, agents: guard-2}
