taskswarm: 1
kind: formation-flight
name: reshape-and-survey
description: Nine drones fly a vee out, sweep a field line abreast, pass a gate in column, and circle a tower.
seed: 7
duration: 400s
network: { latency: 20ms, jitter: 5ms, loss: 0.5%, range: 800m }
allocation: { replyWithin: 300ms, heartbeat: 500ms }
supervision: { policy: restart, state: checkpoint, backoff: 4s, checkpointEvery: 2s }

drones:
  count: 9
  slots: 8
  start: { at: [0, 0, 0], spacing: 6m }

wind: { mean: [2, -2, 0], gust: 1.5m/s, scale: 50m, persistence: 10s }

obstacles:
  - { name: gate-left, box: [388, 58, 0], to: [400, 132, 60] }
  - { name: gate-right, box: [388, 152, 0], to: [400, 226, 60] }
  - { name: mast, cylinder: [330, 142, 0], radius: 3m, height: 60m }
  - { name: tower, cylinder: [520, 142, 0], radius: 6m, height: 50m }

formations:
  vee: { shape: vee, spacing: 8m }
  sweep: { shape: line, spacing: 12m }
  column: { shape: column, spacing: 8m }
  circle: { shape: circle, spacing: 14m }

control: { law: leader-follower, separation: 3m, clearance: 3m }

mission:
  at: [20, 0, 30]
  legs:
    - { formation: vee, waypoints: [[120, 0, 30]], speed: 7m/s }
    # The survey: up and down the field, one strip a pass.
    - { formation: sweep, waypoints: [[260, 0, 30], [270, 100, 30], [150, 142, 30]], speed: 6m/s, onTheWay: true }
    - { formation: column, waypoints: [[230, 142, 30], [440, 142, 30]], speed: 5m/s }
    - { formation: circle, waypoints: [[520, 142, 30]], speed: 4m/s, hold: 10s }

faults:
  - { at: 50s, crash: drone-04 }                    # its computer restarts; meanwhile the spare takes its slot
  - { at: 120s, crash: drone-06, permanent: true }
