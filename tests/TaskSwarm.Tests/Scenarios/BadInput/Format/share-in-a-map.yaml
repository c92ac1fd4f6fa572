taskswarm: 1
kind: patrol
name: by-night
duration: 60s
guards:
  count: 4
odds: {dogs: 40%, cats: lots, "two*words": 0.1}
