taskswarm: 1
kind: model-collaboration
name: broken
duration: 1h
data: { split: by-class }
members: [{ name: model, count: 2, classes: [3] }]
collaboration: { protocol: fusion }
