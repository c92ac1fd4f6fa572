# Epigenomics: 41 tasks that map DNA sequences in seven chains, recorded on Chameleon Cloud (HEP, 100k reads).
# Tasks, inputs and bytes are the data set epigenomics (WfCommons; see 'taskswarm data list'). Units, links and
# stragglers are ours: unlike units, so that it matters who does what.
taskswarm: 1
kind: workflow
name: epigenomics
description: A recorded Epigenomics workflow on six unlike units with slow links and stragglers.
seed: 1
duration: 1h

network: { latency: 1ms, jitter: 1ms }
allocation: { strategy: heft, heartbeat: 1s, effort: 0.05 }   # effort: of mip, genetic and other searches

planning: 10s                                 # all times of tasks count from its end
units:
  - { name: fast, count: 2, speed: 1, cores: 1, storage: 1GB, bandwidth: 50Mbit/s, price: 4 }
  - { name: many, count: 1, speed: 0.5, cores: 4, storage: 1GB, bandwidth: 100Mbit/s, price: 3 }
  - { name: slow, count: 3, speed: 0.25, cores: 2, storage: 200MB, bandwidth: 20Mbit/s, price: 1 }
stragglers: { share: 5%, factor: [2, 4], takeBackAfter: 1.5 }
tasks: { dataSet: epigenomics }
