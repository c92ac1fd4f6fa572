kind: patrol
name: by-night
duration: 60
guards:
  count: four
