# Calls on hold: is it still music, or does somebody speak at last? A network that others have trained, and exported with
# PyTorch, listens. It runs on the telephones, which are slow, and on the exchange, which needs more power; old telephones
# have only a small model of their own. Whoever makes the best bid on latency, energy and accuracy answers.
taskswarm: 1
kind: model-collaboration
name: on-hold
description: Telephones and their exchange share the work of a pretrained speech detector.
seed: 3
duration: 1h

network: { latency: 5ms, jitter: 2ms, loss: 0.5%, bandwidth: 10Mbit/s }

data: { file: on-hold/clips.npz, split: whole }

members:
  - name: telephone
    count: 4
    speed: 0.03
    power: 1
    cases: { count: 20, rate: 1 }
    onnx: &detector
      file: on-hold/silero_vad_16k_op15.onnx   # the data set silero-vad
      window: 512             # samples that it takes at once,
      overlap: 64             # after the last ones of the window before
      deviation: 127          # from bytes to -1 ... 1
      inputs: { sr: 16000 }   # sample rate
  - { name: old-telephone, count: 2, speed: 0.03, power: 1, hidden: [], cases: { count: 20, rate: 1 } }
  - { name: exchange, speed: 0.3, power: 60, onnx: *detector }

allocation: { replyWithin: 100ms }

collaboration:
  protocol: serving
  weights: { latency: 1, energy: 0.2, accuracy: 5 }
  heldOut: 50%
  patience: 5s
  deadline: 10s
  caseBytes: 8000
  epochs: 10
  rate: 0.0001

faults:
  - { at: 30s, crash: exchange }
