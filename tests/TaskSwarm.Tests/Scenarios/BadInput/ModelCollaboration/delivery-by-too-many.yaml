taskswarm: 1
kind: model-collaboration
name: broken
duration: 1h
members: [{ name: edge, count: 1001 }]
collaboration: { protocol: content-delivery, storage: 10MB }
