# Client, edge, cloud (Liu et al. 2020): phones talk to a server near them over a fast link, and only the four edges talk
# to the cloud over a slow one.
taskswarm: 1
kind: model-collaboration
name: edges-of-phones
description: Twenty-four phones learn through four edge servers; one edge crashes and comes back.
seed: 5
duration: 2h

network:
  latency: 5ms
  jitter: 2ms
  bandwidth: 100Mbit/s
  links:
    - { from: server, to: edge-*, latency: 80ms, bandwidth: 10Mbit/s }

data: { source: mnist-2000 }
model: { hidden: [32] }

members:
  - { name: phone, count: 24, speed: 0.05, dropOut: 5% }

collaboration:
  protocol: federated-averaging
  rounds: 20
  share: 50%
  rate: 0.1
  deadline: 3s
  edges: { count: 4, rounds: 2, deadline: 10s }

faults:
  - { at: 4s, crash: edge-2 }
  - { at: 6s, crash: phone-05 }
