taskswarm: 1
kind: model-collaboration
name: broken
duration: 1h
members: [{ name: client, onnx: { file: onnx-file-of-something-else.yaml, output: logits } }]
collaboration: { protocol: fusion }
