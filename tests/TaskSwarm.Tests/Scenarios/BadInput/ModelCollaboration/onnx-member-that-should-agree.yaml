taskswarm: 1
kind: model-collaboration
name: broken
duration: 1h
members: [{ name: one, onnx: ../../../App/Data/digits.onnx }, { name: other }]
collaboration: { protocol: consensus, graph: complete, step: 0.5 }
