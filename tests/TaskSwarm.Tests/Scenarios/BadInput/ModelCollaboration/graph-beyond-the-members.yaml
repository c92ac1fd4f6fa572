taskswarm: 1
kind: model-collaboration
name: broken
duration: 1h
members: [{ name: model, count: 6 }]
collaboration: { protocol: consensus, graph: [[0, 1], [2, 7]] }
