taskswarm: 1
kind: formation-flight
name: mission
seed: 115
duration: 10min
network: { latency: 0.026s, jitter: 0.005s }
allocation: {  }
drones:
  - { count: 22, start: { spacing: 8m }, battery: 7Wh, slots: 21 }
control: { tick: 100ms, separation: 3m }
formations:
  f0: { shape: custom, offsets: [[0, -18, 0], [0, -18, 9], [-9, -18, 0], [-9, -18, 9], [0, -9, 0], [0, -9, 9], [-9, -9, 0], [-9, -9, 9], [0, 0, 0], [0, 0, 9], [-9, 0, 0], [-9, 0, 9], [0, 9, 0], [0, 9, 9], [-9, 9, 0], [-9, 9, 9], [0, 18, 0], [0, 18, 9], [-9, 18, 0], [-9, 18, 9], [0, 27, 0], [0, 27, 9]] }
mission:
  at: [53, 0, 26]
  legs:
    - { formation: f0, heading: [0, 1], waypoints: [[103, 0, 44], [153, 0, 26]], speed: 7m/s, hold: 5s }
    - { formation: f0, heading: [0, 1], waypoints: [[103, 0, 44], [53, 0, 26]], speed: 7m/s }
    - { land: home }
  ground: [[53, 0, 0], [103, 0, 18], [153, 0, 0]]
