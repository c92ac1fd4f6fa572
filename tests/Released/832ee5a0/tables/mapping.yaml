# How TaskSwarm reads your tables. Each column has a field, which its unit and locale may follow, or "ignore".
# Check what is marked as assumed: from the next run on, everything here counts as confirmed.

orders:                                       # invoices.csv
  format: csv
  header: 1
  columns:
    Invoice: ignore:watch                     # proven
    Customer: customer                        # proven
    lat: lat                                  # proven
    lon: lon                                  # proven
    kg: kg:decimal-point                      # proven
    service: service:h-min:decimal-point      # assumed: '0:10' is read as hours and minutes (or: min-s)
    window: window                            # proven

vehicles:                                     # vans.csv
  format: csv
  header: 1
  columns:
    vehicle: name                             # proven
    lat: lat                                  # proven
    lon: lon                                  # proven
    kg: kg:decimal-point                      # proven
    shift: shift                              # proven
