taskswarm: 1
kind: content-delivery
name: broken
duration: 1h
caches: [{ name: edge, count: 2 }, { name: edge-2 }, { name: origin }]
delivery: { storage: 10MB }
