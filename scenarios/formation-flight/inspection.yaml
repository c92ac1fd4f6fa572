taskswarm: 1
kind: formation-flight
name: inspection
description: Two slow and two fast drones bid for ten points of a plant. Three appear in flight, and a drone is lost.
seed: 1
duration: 15min
network: { latency: 20ms, jitter: 5ms }
allocation: { objective: { makespan: 1 }, missedHeartbeats: 8 }
drones:
  - { count: 2, maxSpeed: 8m/s, skills: [thermal] }   # drone-01 and drone-02
  - { count: 2, maxSpeed: 16m/s }                     # drone-03 and drone-04
wind: { mean: [2, 1, 0], gust: 1m/s }
control: { tick: 100ms }
obstacles:
  - { name: hall, box: [120, -30, 0], to: [180, 30, 18] }
  - { name: stack, cylinder: [240, 110, 0], radius: 5m, height: 45m }
mission:
  legs:
    - hold: 10s     # at each point, unless it has a stay
      visit:
        - { name: roof, at: [150, 0, 26], skills: [thermal], stay: 20s }
        - { name: boiler, at: [110, -110, 15], skills: [thermal] }
        - { name: stack-top, at: [240, 110, 53] }
        - { name: gate, at: [40, 130, 12] }
        - { name: tanks, at: [330, -60, 20] }
        - { name: dam, at: [420, 60, 12] }
        - { name: pond, at: [280, -170, 15] }
        - { name: steam, at: [70, 60, 20], skills: [thermal], known: 30s }
        - { name: truck, at: [200, -100, 15], known: 45s }
        - { name: door, at: [150, 140, 12], known: 60s }
    - { land: home }
faults:
  - { at: 40s, crash: drone-04, permanent: true }
