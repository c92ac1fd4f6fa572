taskswarm: 1
kind: model-collaboration
name: broken
duration: 1h
members: [{ name: client, count: 3, onnx: ../../../App/Data/digits.onnx }]
collaboration: { protocol: federated-averaging }
