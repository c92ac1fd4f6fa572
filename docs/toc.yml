# The menu of the site; see eng/site/docfx.json. Each entry takes the title of its page.
- name: Start
  items:
    - href: start/first-run.md
    - href: start/install.md
    - href: start/concepts.md
    - href: start/watch.md
    - href: start/data-sets.md
- name: Formation flight
  items:
    - href: formation-flight/first-flight.md
    - href: formation-flight/formations.md
    - href: formation-flight/aircraft.md
    - href: formation-flight/flight-files.md
    - href: formation-flight/escorts.md
    - href: formation-flight/surveys.md
    - href: formation-flight/inspections.md
    - href: formation-flight/groups.md
    - href: formation-flight/long-missions.md
- name: Logistics
  items:
    - href: logistics/route-sheets.md
    - href: logistics/deliveries.md
    - href: logistics/queues.md
    - href: logistics/addresses.md
    - href: logistics/streets.md
    - href: logistics/road-times.md
    - href: logistics/keep-a-plan.md
    - href: logistics/same-day.md
    - href: logistics/robustness.md
    - href: logistics/fleet-size.md
- name: Clusters
  items:
    - href: clusters/cluster.md
    - href: clusters/jobs.md
    - href: clusters/performance.md
- name: Stored runs and replay
  items:
    - href: stored-runs/stored-runs.md
    - href: stored-runs/story.md
    - href: stored-runs/explain.md
    - href: stored-runs/check-results.md
    - href: stored-runs/export.md
    - href: stored-runs/determinism.md
- name: Faults and experiments
  items:
    - href: experiments/failures.md
    - href: experiments/network.md
    - href: experiments/leaders.md
    - href: experiments/peers.md
    - href: experiments/compare.md
    - href: experiments/payments.md
    - href: experiments/storms.md
- name: Your own agents
  items:
    - href: agents/own-agents.md
    - href: agents/tasks.md
    - href: agents/delegation.md
    - href: agents/patterns.md
    - href: agents/model-team.md
    - href: agents/supervision.md
    - href: agents/processes.md
    - href: agents/own-bid.md
    - href: agents/own-law.md
    - href: agents/own-protocol.md
    - href: agents/python-agent.md
    - href: agents/python.md
    - href: agents/negotiation.md
- name: Reference
  items:
    - href: reference/glossary.md
    - href: reference/topics.md
    - href: reference/commands.md
    - href: reference/scenario-files.md
    - href: reference/fields.md
    - href: reference/tables.md
    - href: reference/imports.md
    - href: reference/flight-formats.md
    - href: reference/exports.md
    - href: reference/metrics.md
    - href: reference/strategies.md
    - href: reference/protocols.md
    - href: reference/team-rules.md
    - href: reference/store.md
    - href: reference/compatibility.md
    - href: reference/benchmarks.md
