# Li and Lim 2001: 53 pickups and deliveries in clusters.
# 1 unit of length is 1 km, 1 unit of time is 1 min, all vehicles drive 60 km/h: travel time is distance.
taskswarm: 1
kind: logistics
name: lc101
description: A published pickup-and-delivery instance with clustered places, served by bidding.
seed: 1
duration: 24h
planning: 15min

network: { latency: 1ms }
allocation: { strategy: contract-net, replyWithin: 500ms, heartbeat: 1min }
reauction: { rounds: 1500 }

instance: dataset:lc101   # see 'taskswarm data list'
bestKnown: { vehicles: 10, distance: 828.94 }
