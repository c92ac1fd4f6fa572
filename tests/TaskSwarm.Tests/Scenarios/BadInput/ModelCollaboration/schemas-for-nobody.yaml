taskswarm: 1
kind: model-collaboration
name: broken
duration: 1h
members: [{ name: station, count: 4 }]
collaboration:
  protocol: data-sharing
  schemas:
    - { version: 1, fields: { image: pixels, label: byte }, members: [station-1, stattion-2] }
    - { version: 2, fields: { image: pixels, label: byte }, members: station-1 }
