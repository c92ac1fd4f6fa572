# The orders and roads are invented: a grid of streets, and a river with two bridges.
taskswarm: 1
kind: logistics
name: electric-vans
description: Electric vans serve a table of orders on roads with a rush hour; one of them breaks down.
start: 2026-03-02T07:00
timeZone: Europe/Berlin
duration: 12h

allocation: { heartbeat: 2min }
reauction: { rounds: 60, dayRounds: 10 }

depots: { hub: { lat: 48.15, lon: 11.55 } }
chargers: { east: { lat: 48.12, lon: 11.6 } }
travel:
  matrix: tables/roads.json
  hours: [{ during: 07:30-09:00, factor: 0.7 }]
vehicles:
  - { name: van, count: 4, depot: hub, speed: 30km/h, detour: 1.3, capacity: { kg: 400, parcels: 70 },
      shift: 07:30-17:00, breaks: [{ window: 11:30-13:00, duration: 30min }], range: 50km, chargeTime: 30min,
      costPerKm: 0.2, costPerHour: 28, fixedCost: 40 }
requests: { table: tables/orders.csv }

faults:
  - { at: "10:00", crash: van-1, repair: 20min }
