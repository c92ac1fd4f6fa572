taskswarm: 1
kind: model-collaboration
name: phones
description: Thirty phones learn to read digits; some are slow, some drop out, and the network loses messages.
seed: 3
duration: 2h

network: { latency: 20ms, jitter: 10ms, loss: 1%, bandwidth: 50Mbit/s }

data: { source: mnist-2000, split: by-class, shards: 3 }
model: { hidden: [50] }

members:
  - { name: phone, count: 24, speed: 0.05, dropOut: 5% }
  - { name: old-phone, count: 6, speed: 0.01, stragglers: { share: 30%, factor: [2, 6] } }

collaboration:
  protocol: federated-averaging
  rounds: 40
  share: 30%
  rate: 0.2
  epochs: 2
  proximal: 0.01
  deadline: 1500ms
  adjust: { after: 8, rate: 0.7, atMost: 3 }

faults:
  - { at: 20s, crash: phone-03 }
  - { at: 30s, slow: phone-07, factor: 0.25, for: 60s }
