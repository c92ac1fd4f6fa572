# The table is invented: each answer is drawn from the model's skill in the topic and the ticket's difficulty.
taskswarm: 1
kind: serving
name: help-desk
description: Four models bid for tickets from their records, within a budget, and the cheapest is down for a while.
seed: 1
duration: 1h

outcomes:
  table: tables/outcomes.csv
  budget: 0.04
  every: 500ms
  models:
    - { name: large, concurrency: 4 }

faults:
  - { at: 1min, crash: tiny, repair: 30s }
