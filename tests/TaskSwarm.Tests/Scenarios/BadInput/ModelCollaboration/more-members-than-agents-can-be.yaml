taskswarm: 1
kind: model-collaboration
name: broken
duration: 1h
data: { split: by-class, shards: 1000 }
members:
  - { name: m01, count: 100000 }
  - { name: m02, count: 100000 }
  - { name: m03, count: 100000 }
  - { name: m04, count: 100000 }
  - { name: m05, count: 100000 }
  - { name: m06, count: 100000 }
  - { name: m07, count: 100000 }
  - { name: m08, count: 100000 }
  - { name: m09, count: 100000 }
  - { name: m10, count: 100000 }
  - { name: m11, count: 100000 }
  - { name: m12, count: 100000 }
  - { name: m13, count: 100000 }
  - { name: m14, count: 100000 }
  - { name: m15, count: 100000 }
  - { name: m16, count: 100000 }
  - { name: m17, count: 100000 }
  - { name: m18, count: 100000 }
  - { name: m19, count: 100000 }
  - { name: m20, count: 100000 }
  - { name: m21, count: 100000 }
  - { name: m22, count: 100000 }
  - { name: m23, count: 100000 }
  - { name: m24, count: 100000 }
  - { name: m25, count: 100000 }
  - { name: m26, count: 100000 }
  - { name: m27, count: 100000 }
  - { name: m28, count: 100000 }
  - { name: m29, count: 100000 }
  - { name: m30, count: 100000 }
  - { name: m31, count: 100000 }
  - { name: m32, count: 100000 }
  - { name: m33, count: 100000 }
  - { name: m34, count: 100000 }
  - { name: m35, count: 100000 }
  - { name: m36, count: 100000 }
  - { name: m37, count: 100000 }
  - { name: m38, count: 100000 }
  - { name: m39, count: 100000 }
  - { name: m40, count: 100000 }
  - { name: m41, count: 100000 }
  - { name: m42, count: 100000 }
  - { name: m43, count: 100000 }
collaboration: { protocol: federated-averaging }
