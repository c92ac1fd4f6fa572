taskswarm: 1
kind: patrol
name: by-night
duration: 60s
guards:
  count: 4
description: "bell  rings"
