# Nobody owns a shard: in every round a contract net says who trains on which. Fast devices take over shards of slow
# ones and fetch their images once; what a crashed device held is announced again.
taskswarm: 1
kind: model-collaboration
name: shards
description: Six unequal devices share out twelve shards of images anew in every round; one crashes.
seed: 6
duration: 2h

network: { latency: 20ms, jitter: 5ms, loss: 0.5%, bandwidth: 20Mbit/s }
allocation: { heartbeat: 500ms }

data: { source: mnist-2000 }
model: { hidden: [32] }

members:
  - { name: server-blade, count: 2, speed: 0.2 }
  - { name: laptop, count: 2, speed: 0.05, dropOut: 10% }
  - { name: old-phone, count: 2, speed: 0.01, stragglers: { share: 30%, factor: [2, 4] } }

collaboration:
  protocol: shard-training
  shards: 2
  rounds: 12
  epochs: 5
  rate: 0.1

faults:
  - { at: 5100ms, crash: server-blade-1 }
