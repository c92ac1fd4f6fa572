taskswarm: 1
kind: model-collaboration
name: broken
duration: 1h
members: [{ name: station, count: 4 }]
collaboration:
  protocol: data-sharing
  schemas:
    - { version: 1, fields: { image: pixels, label: byte, taken: int64 }, members: station-1 }
    - { version: 2, fields: { image: pixels, label: byte, taken: int32 } }
