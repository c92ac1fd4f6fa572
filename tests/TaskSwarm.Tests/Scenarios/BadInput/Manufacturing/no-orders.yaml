taskswarm: 1
kind: manufacturing
name: broken
duration: 1h
machines: [{ name: mill }]
products: [{ name: b, every: 1d, until: 1us, operations: [{ on: mill, takes: 5s }] }]
