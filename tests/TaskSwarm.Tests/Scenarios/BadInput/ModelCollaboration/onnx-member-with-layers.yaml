taskswarm: 1
kind: model-collaboration
name: broken
duration: 1h
members: [{ name: client, onnx: ../../../App/Data/digits.onnx, hidden: [8], classes: [1], poison: { labels: 1 } }]
collaboration: { protocol: fusion }
