# Requests for code completions as recorded in Azure (the data set azure-code): long prompts, short answers, sharp bursts.
taskswarm: 1
kind: serving
name: azure-code
description: Five instances of a code model, four fast and one slow, answer bursts of completions.
seed: 1
duration: 1h

network: { latency: 5ms }
allocation: { strategy: contract-net }

models:
  - { name: coder, architecture: CodeLlama-34B, price: { input: 0.78, output: 0.78 }, context: 16384 }
instances:
  - { name: fast, count: 4, model: coder, accelerator: H100, parallel: 2, stepTokens: 2048 }
  - { name: slow, model: coder, accelerator: A100, parallel: 2, stepTokens: 1024 }   # shorter steps
requests:
  - name: completion
    trace: { file: traces/azure-code.csv.gz, most: 1500 }
    firstToken: 1s
    perToken: 150ms
