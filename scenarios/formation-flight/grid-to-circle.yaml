taskswarm: 1
kind: formation-flight
name: grid-to-circle
description: Sixty drones that hover in a grid become a circle; each is matched to a slot, and all arrive together.
duration: 2min
network: { latency: 20ms }

drones: { count: 60, start: { at: [0, 0, 40], spacing: 6m } }

formations:
  circle: { shape: circle, spacing: 6m }

mission:
  at: [0, 0, 40]
  legs:
    - { formation: circle, hold: 2s }
