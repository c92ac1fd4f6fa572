taskswarm: 1
kind: model-collaboration
name: broken
duration: 1h
members: [{ name: client, poison: { labels: 1, noise: 2 } }]
collaboration: { protocol: federated-averaging }
