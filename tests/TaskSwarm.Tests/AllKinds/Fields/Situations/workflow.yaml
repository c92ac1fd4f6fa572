refuse: [jobs.most]
describe: ["tasks[].id", "jobs.templates.*.tasks[].id"]
measure: [bestKnown, "units[].price"]
situations:
  - &base
    taskswarm: 1
    kind: workflow
    name: graph
    x-fork: 12s
    x-try: { retired: [slow-2], cancelled: [report], "tasks[].inputs[].from": train,
             "jobs.templates.*.tasks[].inputs[].from": train, "units[].skills": [gpu, disk] }
    duration: 3min
    allocation: { heartbeat: 5s }
    units:
      - { name: slow, count: 2, bandwidth: 40Mbit/s, price: 1, storage: 2GB, skills: [disk] }
      - { name: fast, speed: 2, cores: 2, bandwidth: 80Mbit/s, price: 3, storage: 8GB, skills: [gpu] }
    tasks: &tasks
      - { name: fetch, work: 8 }
      - { name: clean, work: 6, only: [slow-1] }
      - { name: count, work: 20, after: [clean], divisible: { least: 2, greatest: 4, overhead: 200ms } }
      - { name: train, work: 4, after: [fetch], cores: 2 }
      - { name: save, work: 9, release: 50s, skills: [disk] }
      - { name: report, work: 3, inputs: [{ from: fetch, bytes: 9MB }, { from: clean, bytes: 9MB }], storage: 3GB,
          known: 4s, release: 5s, due: 30s }
    stragglers: { share: 40%, factor: [4, 8] }
  - <<: *base
    name: jobs
    x-for: jobs
    tasks: []
    jobs:
      templates:
        small: { tasks: [{ name: one, work: 1 }] }
        large: { due: 20s, tasks: *tasks }
      phases:
        - { name: calm, for: 5s, arrivals: [{ job: small, at: [1s] }, { job: large, every: 1h }] }
        - { name: busy, for: 20s, arrivals: [{ job: small, every: 10s }, { job: large, at: [2s] }] }
  - <<: *base
    name: links
    x-for: sharedLinks
    tasks:
      - { name: left, work: 4, only: [slow-1] }
      - { name: here, work: 1, only: [fast], inputs: [{ from: left, bytes: 9MB }] }
      - { name: there, work: 1, only: [slow-2], inputs: [{ from: left, bytes: 9MB }] }
  - <<: *base
    name: parts
    x-for: .*greatest
    tasks: &parts [{ name: count, work: 30, release: 5s, divisible: { greatest: 2 } }]
    jobs: { templates: { job: { tasks: *parts } }, phases: [{ name: all, for: 9s, arrivals: [{ job: job, at: 5s }] }] }
  - <<: *base
    name: recovery
    x-for: .*(memory|checkpoint|failure)
    x-try: { "units[].memory": 8GB, "tasks[].memory": 1GB, "jobs.templates.*.tasks[].memory": 1GB,
             "tasks[].failure.retries": 0, "jobs.templates.*.tasks[].failure.retries": 0 }
    units: [{ name: node, cores: 4, memory: 4GB, bandwidth: 80Mbit/s }]
    tasks: &flaky
      - { name: train, work: 20, release: 5s, memory: 3GB, checkpoint: { every: 2s, takes: 1s, bytes: 5MB },
          failure: { chance: 100%, retries: 4 } }
    jobs: { templates: { job: { tasks: *flaky } }, phases: [{ name: all, for: 9s, arrivals: [{ job: job, at: 3s }] }] }
  - <<: *base
    name: drawn
    x-for: graph
    units: [{ name: slow, count: 3, bandwidth: 40Mbit/s }]
    tasks: []
    graph: { name: step, tasks: 6, width: 2, work: [4, 8], ccr: 0.5 }
