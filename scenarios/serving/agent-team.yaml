# A large model plans, small ones work in parallel, and the large one merges and checks their results. One card of the
# workers fails. See the guide pipelines.md.
taskswarm: 1
kind: serving
name: agent-team
description: A planner, workers and a checker share four cards, and one card fails.
seed: 1
duration: 30min

network: { latency: 1ms }

models:
  - { name: large, architecture: Qwen3-14B, quality: { any: 95% } }
  - { name: small, architecture: Llama-3.1-8B, quality: { any: 90% } }
instances:
  - { name: large, model: large, accelerator: H100, pricePerHour: 3 }
  - { name: small, count: 3, model: small, accelerator: L40S, pricePerHour: 1 }
requests:
  - name: job
    arrivals: { every: 1s, count: 150, systemPrompt: 1000 }
    steps:
      - { name: plan, only: large, prompt: 500, output: 150 }
      - { name: search, after: plan, takes: 2s }
      - { name: work, after: search, only: small, count: 4, prompt: 2500, output: 150 }
      - { name: merge, after: work, only: large, continues: plan, prompt: 600, output: 200 }
      - name: check
        after: merge
        only: large
        continues: merge
        prompt: 100
        output: 20
        checker: { of: work, falseAccept: 10%, falseReject: 5%, retries: 9 }
faults:
  - { at: 60s, crash: small-1, repair: 10s }
