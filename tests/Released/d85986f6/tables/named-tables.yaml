taskswarm: 1
kind: logistics
name: named-tables
duration: 1d
depots: { depot: { lat: 52.52, lon: 13.40 } }
vehicles: [{ name: van, depot: depot, speed: 40km/h, capacity: { kg: 800 } }]
requests: { table: remarked-title.csv, columns: { kg: Goods (net) } }
