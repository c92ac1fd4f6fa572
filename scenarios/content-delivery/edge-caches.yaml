# Eight caches at the edge bid for the contents that their clients wait for. Other ways to place them:
# --set delivery.placement=lru, or none.
taskswarm: 1
kind: content-delivery
name: edge-caches
description: Edge caches bid in auctions of the cloud to hold what is popular, which drifts; one of them crashes.
seed: 6
duration: 4min

network:
  latency: 8ms
  jitter: 4ms
  loss: 0.5%
  bandwidth: 200Mbit/s
  links:
    - { from: origin, to: "edge-*", latency: 60ms, bandwidth: 400Mbit/s }

caches:
  - { name: edge, count: 8 }

delivery:
  contents: { count: 120, size: { from: 500kB, to: 1500kB }, popularity: 0.8 }
  storage: 8MB
  requests: 4
  local: 30%
  drift: { every: 1min, share: 20% }
  placement: auction
  every: 15s
  timeout: 500ms

faults:
  - { at: 100s, crash: edge-3, repair: 30s }
