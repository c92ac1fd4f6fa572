# The same run as ../content-delivery/edge-caches.yaml, in the older form of that kind.
# Other ways to place the contents: --set collaboration.placement=lru, or none.
taskswarm: 1
kind: model-collaboration
name: edge-content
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

members:
  - { name: edge, count: 8 }

collaboration:
  protocol: content-delivery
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
