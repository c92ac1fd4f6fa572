taskswarm: 1
kind: formation-flight
name: broken
duration: 60s
drones: {count: 5}
formations:
  vee: {shape: vee, spacing: 8m}
mission:
  at: [0, 0, 30]
  legs:
    - {formation: vee, waypoints: [[150, 0, 30]]}
wind: {mean: [100, 0, 0]}
