taskswarm: 1
kind: model-collaboration
name: broken
duration: 1h
data: { source: mnist-3000 }
members: [{ name: client, stragglers: { share: 10%, takeBackAfter: 2 } }]
collaboration: { protocol: federated-averging, rounds: 0 }
