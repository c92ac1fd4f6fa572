taskswarm: 1
kind: content-delivery
name: my-caches
description: Four edge caches share out the most popular of 60 contents.
seed: 1
duration: 1min
network: { latency: 5ms, bandwidth: 200Mbit/s, links: [{ from: origin, to: "edge-*", latency: 60ms }] }
caches: [{ name: edge, count: 4 }]
delivery:
  contents: { count: 60, size: 1MB }
  storage: 5MB            # of each cache
  requests: 2             # per second at each cache
  placement: auction      # or lru, or none
  every: 10s              # time between auctions
