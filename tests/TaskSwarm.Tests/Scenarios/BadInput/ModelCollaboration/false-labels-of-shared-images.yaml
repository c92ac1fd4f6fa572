taskswarm: 1
kind: model-collaboration
name: broken
duration: 1h
data: { split: whole }
members: [{ name: model, count: 3 }, { name: liar, poison: { labels: 1 } }]
collaboration: { protocol: gossip }
