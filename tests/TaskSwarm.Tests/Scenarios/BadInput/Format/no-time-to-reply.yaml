taskswarm: 1
kind: patrol
name: by-night
duration: 60s
guards:
  count: 4
network: {latency: 300ms}
allocation: {replyWithin: 500ms}
