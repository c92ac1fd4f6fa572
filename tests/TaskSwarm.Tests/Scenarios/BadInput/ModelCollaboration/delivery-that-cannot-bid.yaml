taskswarm: 1
kind: model-collaboration
name: broken
duration: 1h
network: { latency: 100ms }
members: [{ name: edge, count: 6 }]
collaboration:
  protocol: content-delivery
  storage: 10MB
  bidding: 150ms
  heartbeat: 10s
  memory: 5s
