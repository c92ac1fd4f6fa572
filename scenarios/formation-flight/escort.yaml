taskswarm: 1
kind: formation-flight
name: escort
description: A ring of drones escorts a boat, passes a bridge as a column, loses a drone, and closes again.
duration: 5min
network: { latency: 20ms, jitter: 5ms }

drones:
  count: 7
  slots: 6                # one drone is spare
  start: { at: [0, -50, 0] }

wind: { mean: [1, 2, 0], gust: 1m/s }

targets:
  - { name: boat, at: [0, 0, 0], waypoints: [[90, 0, 0], [260, 0, 0], [380, 60, 0]], speed: 3m/s, release: 20s }

obstacles:
  - { name: bridge, box: [176, -60, 24], to: [184, 60, 28] }
  - { name: south-pier, box: [174, -16, 0], to: [186, -8, 24] }
  - { name: north-pier, box: [174, 8, 0], to: [186, 16, 24] }

formations:
  ring: { shape: circle, spacing: 16m }
  column: { shape: column, spacing: 6m }

mission:
  legs:
    - { formation: ring, follow: boat, offset: [0, 0, 20], orbit: 40s, until: [100, 0, 0] }
    - { formation: column, follow: boat, offset: [15, 0, 10], until: [225, 0, 0] }
    - { formation: ring, follow: boat, offset: [0, 0, 20], orbit: 40s }     # until the boat stops
    - { land: home }

faults:
  - { at: 115s, crash: drone-02, permanent: true }
