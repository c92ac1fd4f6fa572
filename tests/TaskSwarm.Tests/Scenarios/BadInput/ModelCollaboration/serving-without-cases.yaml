taskswarm: 1
kind: model-collaboration
name: broken
duration: 1h
members: [{ name: model, count: 2 }]
collaboration: { protocol: serving }
