taskswarm: 1
kind: model-collaboration
name: broken
duration: 1h
model: { hidden: [100000, 100000] }
members: [{ name: client, count: 4 }]
collaboration: { protocol: federated-averaging, rounds: 1 }
