describe: ["models[].name", "accelerators[].name"]
measure: ["accelerators[].power", "accelerators[].idlePower", "instances[].pricePerHour"]
unproven:
  "outcomes.models[].live.url": &live needs a server, which LiveModelTests has
  "outcomes.models[].live.model": *live
  "outcomes.models[].live.keyFrom": *live
  "outcomes.models[].live.inputPrice": *live
  "outcomes.models[].live.outputPrice": *live
  "outcomes.models[].live.readsCalls": *live
  "outcomes.models[].live.time": *live
  "outcomes.models[].live.timeout": *live
  "outcomes.models[].live.maxTokens": *live
  "outcomes.models[].live.temperature": *live
  "outcomes.models[].live.omit": *live
situations:
  - &base
    taskswarm: 1
    kind: serving
    name: fleet
    x-for: (?!learning|outcomes|requests...steps)
    x-fork: 1s
    duration: 20s
    network: { latency: 1ms }
    models:
      - { name: small, architecture: Qwen2.5-3B, price: { input: 0.2, output: 0.2 }, quality: { any: 40%, code: 10% } }
      - { name: large, price: { input: 0.9, output: 0.9 }, quality: { any: 80% }, context: 4000,
          shape: { layers: 32, width: 4096, feedForward: 14336, vocabulary: 128256, heads: 32, keyValueHeads: 8 } }
    accelerators: [{ name: card, memory: 40, bandwidth: 1, compute: 200, power: 300W, idlePower: 50W }]
    instances:
      - { name: small, model: small, accelerator: L40S,
          step: { fixed: 2, weights: 10, compute: 50, context: 0.5, attention: 2 } }
      - { name: large, model: large, accelerator: card }
    requests:
      - { name: chat, task: code, worth: 0.7,
          arrivals: { every: 150ms, count: 16, prompt: 600, output: 20, turns: 2, pause: 1s } }
  - <<: *base
    name: trace
    x-fork: 300ms
    x-for: requests...trace
    x-try: { "requests[].trace.file": other-trace.jsonl }
    requests: [{ name: logged, trace: { file: trace.jsonl } }]
  - <<: *base
    name: steps
    x-for: requests...steps
    x-try: { "requests[].steps[].only": [large], "requests[].steps[].task": code, "requests[].steps[].after": [],
             "requests[].steps[].checker.of": vote, "requests[].steps[].loop.from": vote,
             "requests[].steps[].checker.falseAccept": 100%,
             "requests[].steps[].checker.falseReject": 100% }
    requests:
      - name: agent
        worth: 1
        arrivals: { every: 300ms, count: 8 }
        steps:
          - { name: vote, votes: 2, prompt: 100, output: 5 }
          - { name: plan, after: [vote], prompt: 100, output: 5 }
          - { name: check, after: [plan], prompt: 100, output: 2, checker: { of: plan, retries: 1 } }
          - { name: think, after: [check], continues: plan, prompt: 100, output: 5 }
          - { name: act, after: [think], takes: 300ms, capacity: 1,
              loop: { from: think, mean: 2, max: 4, continues: think } }
          - { name: work, after: [act], only: [small], task: prose, count: 3, first: 2, prompt: 100, output: 5 }
  - <<: *base
    name: scaling
    x-fork: 300ms
    x-for: scaling|instances...(loading|standby)
    instances:
      - { name: first, model: large, accelerator: card }
      - { name: spare, count: 3, model: large, accelerator: card, standby: true, loading: 200ms }
    scaling: { above: 8, below: 1, every: 550ms, stabilization: 1s }
    requests:
      - { name: burst, arrivals: { from: 500ms, every: 1ms, count: 22, prompt: 600, output: 40 } }
      - { name: rest, arrivals: { every: 400ms, count: 20, prompt: 600, output: 40 } }
  - { <<: *base, name: cascade, x-for: routing, allocation: { strategy: cascade } }
  - { <<: *base, name: cheapest, x-for: requests...quality, allocation: { strategy: cheapest } }
  - { <<: *base, name: batches, x-for: routing.batch, allocation: { strategy: lp } }
  - &learned
    <<: *base
    name: ppo
    x-for: learning
    allocation: { strategy: learned }
    requests: [{ name: chat, worth: 1, arrivals: { every: 300ms, count: 10, prompt: 600, output: 5 } }]
    learning: { train: true, episodes: 8, hidden: [4], batch: 4, rate: 0.05, ppo: { steps: 4 } }
  - <<: *learned
    name: dqn
    learning: { algorithm: dqn, train: true, episodes: 3, hidden: [4], batch: 2, dqn: { memory: 10, targetEvery: 2 },
                exploration: { warmUp: 4, first: 0.5, decay: 0.8, last: 0.4 } }
  - <<: *learned
    name: table
    x-for: learning.(resolution|algorithm)
    x-try: { learning.algorithm: dqn }
    learning: { algorithm: q-learning, train: true, episodes: 3, exploration: { warmUp: 4 } }
  - <<: *learned
    name: trained
    x-for: learning.(train|policy|actions)
    x-try: { learning.policy: serving-2.onnx }
    learning: { policy: serving-1.onnx, episodes: 2 }
  - <<: *base
    name: measured
    x-for: instances...step
    instances: [{ name: one, model: small, accelerator: card,
                  step: { fixed: 2, weights: 10, compute: 50, context: 0.5, attention: 2 } }]
  - { <<: *base, name: public, x-for: models...architecture, x-try: { "models[].architecture": Qwen2.5-7B },
      instances: [{ name: one, model: small, accelerator: H100 }] }
  - <<: *base
    name: full
    x-for: accelerators...memory
    models: [{ name: large, architecture: Llama-3.1-8B }]
    instances: [{ name: one, model: large, accelerator: card }]
    requests: [{ name: book, arrivals: { every: 1s, count: 3, prompt: 8000, output: 200, spread: 0 } }]
    x-try: { "accelerators[].memory": 21 }
  - &team
    taskswarm: 1
    kind: serving
    name: team
    x-for: outcomes.(?!prices|missing|votes|columns.answer)
    x-fork: 3s
    x-try: { outcomes.table: fewer.csv, outcomes.columns.task: name, outcomes.columns.model: owner,
             outcomes.columns.models: [a, b], outcomes.columns.right: graded, outcomes.columns.price: list,
             outcomes.columns.time: slow, outcomes.columns.describe: [], outcomes.rightFrom: 0.1,
             outcomes.deadline: 2s, outcomes.waitPrice: 50, outcomes.budget: 0.012, "outcomes.models[].name": a,
             "outcomes.models[].perMinute": 10, "outcomes.models[].concurrency": 9,
             outcomes.checker.falseAccept: 90%, outcomes.checker.falseReject: 90% }
    duration: 5min
    outcomes: { table: outcomes.csv, learnFrom: 8, checked: true, every: 400ms, models: [{ name: b, concurrency: 1 }] }
  - <<: *team
    name: open
    x-for: outcomes.(columns.model$|checker|every)
    outcomes: { table: outcomes.csv, learnFrom: 8, checker: { falseAccept: 10% }, every: 1s }
  - <<: *team
    name: vote
    x-for: outcomes.(votes|columns.answer)
    x-try: { outcomes.votes: 1, outcomes.columns.answer: guess }
    outcomes: { table: outcomes.csv, learnFrom: 8, votes: 3, every: 1s }
  - <<: *team
    name: gaps
    x-for: outcomes.(prices|missing)
    x-try: { outcomes.prices: cheap-b.csv, outcomes.missing: wrong }
    outcomes: { table: gaps.csv, prices: cheap-a.csv, missing: skip, checked: true, every: 1s }
