# Montage: 58 tasks that make a mosaic of the sky, recorded on Chameleon Cloud (2MASS, 0.05 degrees).
# Tasks, inputs and bytes are the data set montage (WfCommons; see 'taskswarm data list'). Units, links, stragglers and
# faults are ours: unlike units, so that it matters who does what.
taskswarm: 1
kind: workflow
name: montage
description: A recorded Montage workflow on seven unlike units with slow links, stragglers, a lost and a slow unit.
seed: 1
duration: 30min

network: { latency: 1ms, jitter: 1ms }
allocation: { strategy: heft, heartbeat: 500ms, effort: 0.05 }   # effort: of mip, genetic and other searches

planning: 10s                                 # all times of tasks count from its end
units:
  - { name: fast, count: 1, speed: 1, cores: 2, storage: 2GB, bandwidth: 200Mbit/s, price: 6 }
  - { name: medium, count: 2, speed: 0.5, cores: 2, storage: 1GB, bandwidth: 100Mbit/s, price: 2 }
  - { name: slow, count: 4, speed: 0.25, cores: 1, storage: 30MB, bandwidth: 50Mbit/s, price: 1 }
stragglers: { share: 5%, factor: [2, 4], takeBackAfter: 1.5 }
faults:                                       # times of the run
  - { at: 30s, crash: medium-2, permanent: true }
  - { at: 35s, slow: fast, factor: 0.5, for: 15s }
tasks: { dataSet: montage }
