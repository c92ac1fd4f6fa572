situations:
  - &base
    taskswarm: 1
    kind: foraging
    name: players
    x-fork: 5s
    duration: 2min
    network: { latency: 1ms, loss: 5% }
    allocation: { strategy: greedy }
    size: 6
    episodes: 4
    x-for: (?!learning)
  - &learned
    <<: *base
    name: ppo
    x-for: learning|penalty
    x-fork: 100ms
    network: { latency: 1ms }
    allocation: { strategy: learned }
    learning: { train: true, episodes: 4, hidden: [4], batch: 16, rate: 0.05, ppo: { steps: 16 } }
  - <<: *learned
    name: dqn
    learning: { algorithm: dqn, train: true, episodes: 4, hidden: [4], batch: 4, dqn: { memory: 100 },
                exploration: { warmUp: 60, first: 0.5, decay: 0.98, last: 0.2 } }
  - <<: *learned
    name: table
    x-for: learning.(resolution|algorithm)
    x-try: { learning.algorithm: dqn }
    learning: { algorithm: q-learning, train: true, episodes: 4, exploration: { warmUp: 10 } }
  - <<: *learned
    name: trained
    x-for: learning.(train|policy|actions)
    x-try: { learning.policy: foraging-2.onnx }
    learning: { policy: foraging-1.onnx, episodes: 2 }
