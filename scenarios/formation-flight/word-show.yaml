taskswarm: 1
kind: formation-flight
name: word-show
description: A hundred drones take off, write SWARM and then 2026 with their lights, and land on their pads.
seed: 1
duration: 5min
network: { latency: 20ms }

drones: { count: 100, start: { at: [0, -25, 0], spacing: 4m } }
wind: { mean: [2, 0, 0], gust: 1m/s }
control: { tick: 100ms, separation: 2m }

formations:
  word: { shape: text, text: SWARM, spacing: 4m }
  year: { shape: text, text: "2026", spacing: 4m }

mission:
  at: [0, 0, 25]          # the middle of the text's lower edge
  heading: [0, 1]         # it reads from the south
  legs:
    - { formation: word, hold: 8s, light: "#ffb000" }
    - { formation: year, hold: 8s, light: "#00b0ff" }
    - { land: home }
