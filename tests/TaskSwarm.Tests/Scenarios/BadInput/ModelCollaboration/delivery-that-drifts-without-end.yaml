taskswarm: 1
kind: model-collaboration
name: broken
duration: 3650d
members: [{ name: edge, count: 2 }]
collaboration: { protocol: content-delivery, storage: 10MB, drift: { every: 1s } }
