taskswarm: 1
kind: formation-flight
name: v-formation
description: Twelve drones take off, form a vee in gusty wind, lose a drone and then their leader, and close the gaps.
seed: 42
duration: 180s
network: { latency: 20ms, jitter: 5ms, loss: 0.5%, bandwidth: 10Mbit/s, range: 600m }
# plain: slot by slot to the lowest bid, which makes drone-02 the leader
allocation: { rule: plain, replyWithin: 300ms, heartbeat: 500ms }

drones:
  count: 12
  slots: 11               # one drone is spare
  start: { at: [0, 0, 0], spacing: 6m }

wind: { mean: [3, 2, 0], gust: 2m/s, scale: 40m, persistence: 8s }

formations:
  vee: { shape: vee, spacing: 8m, angle: 45deg }

control: { law: virtual-structure, separation: 3m }

mission:
  at: [20, -3, 30]
  legs:
    - { formation: vee, waypoints: [[220, 0, 30], [320, 120, 40], [320, 320, 40]], speed: 6m/s, hold: 5s }

faults:
  - { at: 45s, crash: drone-05, permanent: true }   # a follower: the spare drone closes the gap
  - { at: 75s, crash: drone-02, permanent: true }   # the leader: another leads on, the last drone moves up
