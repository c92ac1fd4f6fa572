taskswarm: 1
kind: model-collaboration
name: broken
duration: 1h
members: [{ name: station, count: 4 }]
collaboration:
  protocol: data-sharing
  schemas:
    - { version: 1, fields: { image: pixels, text: int32 } }
