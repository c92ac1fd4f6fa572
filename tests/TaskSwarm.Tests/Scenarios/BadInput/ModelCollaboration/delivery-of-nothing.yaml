taskswarm: 1
kind: model-collaboration
name: broken
duration: 1h
members: [{ name: origin }]
collaboration:
  protocol: content-delivery
  contents: { count: 0, size: { from: 2MB, to: 1MB }, popularity: -1 }
  placement: lfu
  requests: 0
