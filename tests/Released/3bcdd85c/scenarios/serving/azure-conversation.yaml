# Requests of conversations as recorded in Azure (the data set azure-conversation). The whole trace: --set requests[0].trace.most=6455
taskswarm: 1
kind: serving
name: azure-conversation
description: Small models and a large one answer recorded conversations.
seed: 1
duration: 1h

network: { latency: 5ms }
allocation: { strategy: contract-net }

models:
  - { name: small, architecture: Llama-3.1-8B, price: { input: 0.2, output: 0.2 }, quality: { any: 60% } }
  - { name: large, architecture: Llama-3.1-70B, price: { input: 0.9, output: 0.9 }, quality: { any: 80% } }
instances:
  - { name: small, count: 3, model: small, accelerator: L40S }
  - { name: large, model: large, accelerator: H100, parallel: 4 }
requests:
  - name: chat
    trace: { file: traces/azure-conversation.csv.gz, most: 2000 }
    firstToken: 1s
    perToken: 60ms
    worth: 3
    late: 2
