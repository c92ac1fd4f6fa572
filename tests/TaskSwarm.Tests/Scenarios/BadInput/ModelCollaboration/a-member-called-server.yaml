taskswarm: 1
kind: model-collaboration
name: broken
duration: 1h
members: [{ name: server, count: 1 }, { name: client }]
collaboration: { protocol: federated-averaging }
