taskswarm: 1
kind: manufacturing
name: broken
duration: 1h
machines: [{ name: mill, count: 2 }, { name: mill-1 }]
jobs: [{ name: a, operations: [{ on: "mill-*", takes: 5s }] }]
