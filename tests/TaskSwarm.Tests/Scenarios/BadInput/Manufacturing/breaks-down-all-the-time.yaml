taskswarm: 1
kind: manufacturing
name: broken
duration: 1h
machines: [{ name: mill }]
breakdowns: { on: mill, mtbf: 1ms, mttr: 1ms }
jobs: [{ name: a, operations: [{ on: mill, takes: 5s }] }]
