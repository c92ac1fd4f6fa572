taskswarm: 1
kind: model-collaboration
name: broken
duration: 1h
members: [{ name: origin }, { name: edge }]
collaboration: { protocol: content-delivery, storage: 10MB, graph: ring }
