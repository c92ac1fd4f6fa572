taskswarm: 1
kind: manufacturing
name: broken
duration: 1h
machines: [{ name: mill }]
setups: [{ on: lathe, takes: 5min }]
jobs: [{ name: a, operations: [{ on: [mill, mil], takes: [5s, 6s, 7s] }] }]
products: [{ name: b, operations: [{ on: mill, takes: 5 }] }]
