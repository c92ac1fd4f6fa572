refuse: ["members[].stragglers.takeBackAfter"]
unproven:
  data.source: the other data set is a download
  "members[].onnx.size": needs a model for images of any size
situations:
  - &base
    taskswarm: 1
    kind: model-collaboration
    name: federated
    x-fork: 300ms
    duration: 40s
    network: { latency: 50ms }
    data: { file: points.npz, split: by-class }   # 144 points in four dimensions, drawn around three centres
    model: { hidden: [3] }
    members:
      - { name: loud, poison: { factor: 2 } }
      - { name: noisy, poison: { noise: 0.01 } }
      - { name: wrong, poison: { labels: 1 } }
      - { name: phone, count: 4, speed: 0.001, stragglers: { share: 50% } }
    collaboration: { protocol: federated-averaging, rounds: 12, share: 70%, adjust: { after: 2, atMost: 2 },
                     aggregation: { trimmed-mean: 20% }, compression: { bits: 8 } }
  - &plain
    <<: *base
    name: krum
    x-try: { "members[].classes": [0, 1] }
    x-for: collaboration|members...classes
    data: { file: points.npz }
    members: [{ name: phone, count: 5, speed: 0.001 }]
    collaboration: { protocol: federated-averaging, rounds: 6, share: 100%, aggregation: { krum: 1 },
                     compression: { top: 50% }, deadline: 1s, serverSpeed: 0.001 }
  - <<: *plain
    name: table
    x-for: data.label
    x-try: { data.label: side }
    data: { file: labelled.csv }
  - <<: *plain
    name: edges
    collaboration: { protocol: federated-averaging, rounds: 4, share: 100%, edges: { count: 2, deadline: 2s } }
  - &crash
    <<: *plain
    name: secure
    x-try: { collaboration(federated-averaging).secure.threshold: 100%,
             collaboration(federated-averaging).secure.step: 1100ms }
    faults: [{ at: 520ms, crash: phone-2, permanent: true }]
    network: { latency: 50ms, loss: 5% }
    collaboration: { protocol: federated-averaging, rounds: 3, share: 100%, secure: { step: 2s } }
  - <<: *crash
    name: consensus
    collaboration: { protocol: consensus, steps: 6 }
  - { <<: *crash, name: gossip, collaboration: { protocol: gossip, exchanges: 5, retries: 2 } }
  - <<: *crash
    name: fusion
    x-for: collaboration|members...hidden
    collaboration: { protocol: fusion, patience: 1, rounds: 6, deadline: 4s, combinerSpeed: 0.001,
                     otherwise: [soft-vote] }
    x-try: { collaboration(fusion).otherwise: [stacking] }
  - <<: *plain
    name: shards
    x-for: collaboration|members...stragglers
    members: [{ name: phone, count: 3, speed: 0.00001, stragglers: { share: 50%, factor: [8, 9] } }]
    collaboration: { protocol: shard-training, rounds: 4, serverSpeed: 0.001 }
  - <<: *plain
    name: serving
    x-for: collaboration|members...(cases|power|price)
    x-fork: 1s
    network: { latency: 50ms, bandwidth: 1Mbit/s }
    members:
      - { name: wrong, poison: { labels: 1 } }
      - { name: phone, count: 2, speed: 0.000001, power: 1, price: 1, cases: { count: 10, rate: 4 } }
    collaboration: { protocol: serving, opinions: 3, deadline: 4s, patience: 1s, queue: 20, epochs: 2,
                     weights: { energy: 1, price: 1 }, distrust: { after: 4, below: 50% } }
  - <<: *plain
    name: sharing
    network: { latency: 50ms, bandwidth: 10kbit/s }
    x-try:
      "collaboration(data-sharing).schemas[].fields": { image: pixels, label: byte, taken: float32 }
      "collaboration(data-sharing).schemas[].members": phone-2
    collaboration:
      protocol: data-sharing
      schemas:
        - { version: 1, fields: { image: pixels, label: byte }, members: phone-1 }
        - { version: 2, fields: { image: pixels, label: byte, taken: int64 }, olderMayRead: true }
  - <<: *plain
    name: pretrained
    x-for: members...onnx
    x-try: { "members[].onnx.file": falling.onnx, "members[].onnx.result": plain, "members[].onnx.window": 3 }
    # The models give mean(x) * [1, 2, 3] or [3, 2, 1] as "plain", and that times gain as their first output.
    members: [{ name: phone, speed: 0.000001, cases: { count: 4 },
                onnx: { file: rising.onnx, inputs: { gain: 2 }, window: 2 } }]
    collaboration: { protocol: serving }
  - { <<: *plain, name: protocols, x-for: collaboration.protocol, x-try: { collaboration.protocol: gossip },
      collaboration: { protocol: consensus }, duration: 3s }
