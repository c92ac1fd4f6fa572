taskswarm: 1
kind: model-collaboration
name: broken
duration: 1h
members: [{ name: client, count: 10 }]
collaboration: { protocol: federated-averaging, share: 10%, secure: {} }
