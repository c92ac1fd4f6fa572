taskswarm: 1
kind: model-collaboration
name: broken
duration: 1h
members: [{ name: edge, count: 6, stragglers: { share: 10% } }, { name: other, hidden: [4], dropOut: 5% }]
collaboration: { protocol: content-delivery, storage: 10MB }
