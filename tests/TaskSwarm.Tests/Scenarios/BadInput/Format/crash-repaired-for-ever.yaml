taskswarm: 1
kind: patrol
name: by-night
duration: 60s
guards:
  count: 4
faults:
  - {at: 10s, crash: guard-1, permanent: true, repair: 5s}
