taskswarm: 1
kind: model-collaboration
name: broken
duration: 1h
members: [{ name: client, onnx: none.onnx }]
collaboration: { protocol: fusion }
