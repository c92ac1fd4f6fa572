taskswarm: 1
kind: model-collaboration
name: broken
duration: 1h
network: { latency: 2s }
members: [{ name: model, count: 6, dropOut: 5% }]
collaboration: { protocol: consensus, graph: ring, step: 0.5, every: 1s }
