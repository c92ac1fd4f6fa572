taskswarm: 1
kind: manufacturing
name: regret
seed: 18
allocation: { rule: central }
duration: 60d
network: { latency: 10ms, jitter: 5ms }
machines:
  - { name: m0, count: 1 }
  - { name: m1, count: 2 }
  - { name: m2, count: 1 }
  - { name: m3, count: 2 }
  - { name: m4, count: 1 }
setups: [{ takes: 18min }]
transport: 5min
jobs:
  - { name: j0, family: f0, weight: 1, due: 81077s,
      operations: [{ on: "m2*", takes: 92min }, { on: "m1*", takes: 67min }, { on: "m4*", takes: 94min }] }
  - { name: j1, family: f2, weight: 1, due: 64308s,
      operations: [{ on: "m2*", takes: 54min }, { on: "m3*", takes: 52min }, { on: "m0*", takes: 105min }] }
  - { name: j2, family: f1, weight: 1, due: 76734s,
      operations: [{ on: "m0*", takes: 60min }, { on: "m4*", takes: 88min }, { on: "m1*", takes: 24min },
        { on: "m3*", takes: 24min }] }
  - { name: j3, family: f2, weight: 4, due: 33698s,
      operations: [{ on: "m2*", takes: 93min }, { on: "m3*", takes: 32min }, { on: "m1*", takes: 29min },
        { on: "m4*", takes: 17min }] }
  - { name: j4, family: f0, weight: 1, due: 74822s,
      operations: [{ on: "m3*", takes: 42min }, { on: "m2*", takes: 92min }, { on: "m0*", takes: 32min }] }
  - { name: j5, family: f2, weight: 1, due: 62988s,
      operations: [{ on: "m3*", takes: 21min }, { on: "m1*", takes: 84min }, { on: "m4*", takes: 16min },
        { on: "m2*", takes: 70min }] }
  - { name: j6, family: f1, weight: 1, due: 101097s,
      operations: [{ on: "m2*", takes: 61min }, { on: "m3*", takes: 103min }, { on: "m0*", takes: 38min }] }
  - { name: j7, family: f0, weight: 1, due: 91348s,
      operations: [{ on: "m0*", takes: 29min }, { on: "m3*", takes: 78min }, { on: "m4*", takes: 51min },
        { on: "m1*", takes: 38min }] }
  - { name: j8, family: f0, weight: 4, due: 60119s,
      operations: [{ on: "m4*", takes: 34min }, { on: "m2*", takes: 84min }, { on: "m0*", takes: 16min }] }
  - { name: j9, family: f2, weight: 1, due: 50768s,
      operations: [{ on: "m0*", takes: 103min }, { on: "m1*", takes: 51min }] }
  - { name: j10, family: f2, weight: 1, due: 35536s,
      operations: [{ on: "m0*", takes: 43min }, { on: "m2*", takes: 29min }] }
  - { name: j11, family: f0, weight: 1, due: 123146s,
      operations: [{ on: "m3*", takes: 43min }, { on: "m0*", takes: 104min }, { on: "m1*", takes: 84min },
        { on: "m4*", takes: 78min }] }
  - { name: j12, family: f0, weight: 1, due: 55679s,
      operations: [{ on: "m4*", takes: 15min }, { on: "m0*", takes: 61min }] }
  - { name: j13, family: f0, weight: 4, due: 66187s,
      operations: [{ on: "m1*", takes: 104min }, { on: "m2*", takes: 49min }] }
  - { name: j14, family: f0, weight: 4, due: 32691s,
      operations: [{ on: "m4*", takes: 85min }, { on: "m0*", takes: 19min }] }
  - { name: j15, family: f2, weight: 1, due: 65449s,
      operations: [{ on: "m4*", takes: 28min }, { on: "m2*", takes: 89min }, { on: "m3*", takes: 60min },
        { on: "m0*", takes: 94min }] }
  - { name: j16, family: f0, weight: 1, due: 29293s,
      operations: [{ on: "m3*", takes: 21min }, { on: "m2*", takes: 67min }] }
  - { name: j17, family: f1, weight: 1, due: 63081s,
      operations: [{ on: "m0*", takes: 67min }, { on: "m1*", takes: 24min }] }
  - { name: j18, family: f0, weight: 1, due: 110953s,
      operations: [{ on: "m0*", takes: 65min }, { on: "m2*", takes: 78min }, { on: "m3*", takes: 93min },
        { on: "m4*", takes: 74min }] }
  - { name: j19, family: f1, weight: 1, due: 49385s,
      operations: [{ on: "m4*", takes: 45min }, { on: "m0*", takes: 56min }, { on: "m3*", takes: 91min },
        { on: "m1*", takes: 64min }] }
