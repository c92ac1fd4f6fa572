taskswarm: 1
kind: model-collaboration
name: broken
duration: 1h
allocation: { strategy: mip }
members: [{ name: client, count: 2 }]
collaboration: { protocol: federated-averaging, share: 0, aggregation: { trimmed-mean: 50% } }
