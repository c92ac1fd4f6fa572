taskswarm: 1
kind: manufacturing
name: broken
duration: 1h
machines: [{ name: mill }]
shifts: { open: [{ from: 8h, for: 8h }, { from: 0h, for: 8h }] }
jobs: [{ name: a, operations: [{ on: mill, takes: 5s }] }, { name: a, operations: [{ on: mil, takes: 5s }] }]
