taskswarm: 1
kind: model-collaboration
name: broken
duration: 1h
members: [{ name: model, classes: [3, 12] }]
collaboration: { protocol: fusion }
