taskswarm: 1
kind: formation-flight
name: my-formation
description: Six drones fly a vee and a column along a square, and land.
seed: 1
duration: 240s
network: { latency: 20ms, jitter: 5ms }
drones:
  count: 6            # drone-01 to drone-06
  slots: 5            # one drone is spare
wind: { mean: [3, 0, 0], gust: 1m/s }
formations:
  vee: { shape: vee, spacing: 8m }
  column: { shape: column, spacing: 8m }
mission:
  at: [0, 0, 30]      # x, y and height in metres
  legs:
    - { formation: vee, waypoints: [[150, 0, 30], [150, 100, 30]], speed: 6m/s }
    - { formation: column, waypoints: [[0, 100, 30]], speed: 6m/s }
    - { land: home }
faults:
  - { at: 40s, crash: drone-03, permanent: true }
