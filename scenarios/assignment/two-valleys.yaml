# After a storm, robots repair lines in two valleys 5 km apart. Each repair is useless after a quarter of an hour, which
# is too short to come from the other valley. The dispatcher is lost, and so is the link over the ridge. With a centre
# the work stops, with an election it goes on in one valley, and among peers in both:
#   taskswarm compare two-valleys --initiators centre,election,peers
taskswarm: 1
kind: assignment
name: two-valleys
description: Five robots without a centre go on in two valleys that a storm has cut off from each other.
seed: 1
duration: 70min

network: { latency: 20ms, jitter: 10ms, loss: 2% }
allocation: { initiator: peers }
faults:
  - { at: 8min, crash: dispatcher, permanent: true }
  - { at: 8min, cut: { between: [east-a, east-b] }, for: 50min }

agents:
  - { name: west-a, at: [-200m, 100m], speed: 2m/s }
  - { name: west-b, at: [0m, -200m], speed: 2m/s }
  - { name: west-c, at: [200m, 100m], speed: 2m/s }
  - { name: east-a, at: [4900m, 100m], speed: 2m/s }
  - { name: east-b, at: [5100m, -100m], speed: 2m/s }
tasks:
  - { name: west-01, at: [-160m, 60m], duration: 3min, release: 1min, known: 1min, deadline: 16min }
  - { name: east-01, at: [4920m, 280m], duration: 5min, release: 3min, known: 3min, deadline: 18min }
  - { name: west-02, at: [100m, 60m], duration: 2min, release: 5min, known: 5min, deadline: 20min }
  - { name: east-02, at: [5080m, -300m], duration: 5min, release: 7min, known: 7min, deadline: 22min }
  - { name: west-03, at: [-140m, 40m], duration: 3min, release: 9min, known: 9min, deadline: 24min }
  - { name: east-03, at: [4820m, 140m], duration: 5min, release: 11min, known: 11min, deadline: 26min }
  - { name: west-04, at: [40m, 220m], duration: 5min, release: 13min, known: 13min, deadline: 28min }
  - { name: east-04, at: [4940m, 100m], duration: 3min, release: 15min, known: 15min, deadline: 30min }
  - { name: west-05, at: [-160m, 100m], duration: 3min, release: 17min, known: 17min, deadline: 32min }
  - { name: east-05, at: [5240m, 280m], duration: 5min, release: 19min, known: 19min, deadline: 34min }
  - { name: west-06, at: [160m, -300m], duration: 2min, release: 21min, known: 21min, deadline: 36min }
  - { name: east-06, at: [4800m, 180m], duration: 2min, release: 23min, known: 23min, deadline: 38min }
  - { name: west-07, at: [-120m, 180m], duration: 2min, release: 25min, known: 25min, deadline: 40min }
  - { name: east-07, at: [5220m, 240m], duration: 4min, release: 27min, known: 27min, deadline: 42min }
  - { name: west-08, at: [0m, 80m], duration: 5min, release: 29min, known: 29min, deadline: 44min }
  - { name: east-08, at: [5140m, 200m], duration: 5min, release: 31min, known: 31min, deadline: 46min }
  - { name: west-09, at: [-60m, 160m], duration: 5min, release: 33min, known: 33min, deadline: 48min }
  - { name: east-09, at: [5300m, 280m], duration: 3min, release: 35min, known: 35min, deadline: 50min }
  - { name: west-10, at: [260m, -80m], duration: 2min, release: 37min, known: 37min, deadline: 52min }
  - { name: east-10, at: [4720m, -220m], duration: 5min, release: 39min, known: 39min, deadline: 54min }
  - { name: west-11, at: [-180m, -140m], duration: 5min, release: 41min, known: 41min, deadline: 56min }
  - { name: east-11, at: [5180m, 100m], duration: 4min, release: 43min, known: 43min, deadline: 58min }
  - { name: west-12, at: [-40m, 20m], duration: 5min, release: 45min, known: 45min, deadline: 60min }
  - { name: east-12, at: [5060m, -80m], duration: 5min, release: 47min, known: 47min, deadline: 62min }
