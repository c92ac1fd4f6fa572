taskswarm: 1
kind: model-collaboration
name: broken
duration: 1h
members: [{ name: client, count: 2000 }]
collaboration: { protocol: federated-averaging }
