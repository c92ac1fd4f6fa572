# Li and Lim 2001: 53 pickups and deliveries, scattered, with narrow windows.
# 1 unit of length is 1 km, 1 unit of time is 1 min, all vehicles drive 60 km/h: travel time is distance.
taskswarm: 1
kind: logistics
name: lr101
description: A published pickup-and-delivery instance with scattered places, served by bidding.
seed: 1
duration: 8h
planning: 15min

network: { latency: 1ms }
allocation: { strategy: contract-net, replyWithin: 500ms, heartbeat: 1min }
reauction: { rounds: 3000 }

instance: instances/lr101.txt   # the data set lr101; see 'taskswarm data list'
bestKnown: { vehicles: 19, distance: 1650.80 }
