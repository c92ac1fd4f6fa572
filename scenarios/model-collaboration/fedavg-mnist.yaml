# The experiment of McMahan et al. 2017, Table 1: 100 clients with 600 images each learn to read digits together.
# Needs MNIST: taskswarm data get mnist. Non-IID: --set data.split=by-class --set collaboration.rounds=1000.
taskswarm: 1
kind: model-collaboration
name: fedavg-mnist
description: One hundred clients train a 784-200-200-10 perceptron to 97 % by federated averaging.
seed: 1
duration: 30d

network: { latency: 20ms }

data:
  source: mnist
  split: identical

model: { hidden: [200, 200] }

members:
  - { name: client, count: 100, speed: 10 }

collaboration:
  protocol: federated-averaging
  rounds: 200
  share: 10%
  batch: 10
  epochs: 1
  rate: 0.2    # chosen by a sweep
  target: 97%  # on a held-out tenth, which leaves 540 images each
