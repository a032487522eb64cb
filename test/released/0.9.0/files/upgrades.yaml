title: Which upgrades pay for themselves?
stack:
  services:
    web: {architecture: single, state: stateless, mtbf: 1y, mttr: 4h, dependsOn: [database, payments, ads]}
    database: {architecture: single, mtbf: 1y, mttr: 8h}
    payments: {availability: 99.9%, outage: 1h}
    ads: {availability: 99.9%, outage: 1h}
downtimeCost: $100/min
needs:
  constraints: {keep: all, downgrades: false, newPractices: false}
  upgrades:
    - name: second payment provider
      price: $6k/y
      add: {other payments: {availability: 99.9%, outage: 1h}}
      fallback: {for: payments, to: other payments, failover: 5min, failoverSuccess: 90%}
    - {name: faster repair, price: $2k/y, change: {web: {mttr: 1h}}}
    - {name: managed database, replace: {database: {managed: aws-rds-multi-az}}}
    - {name: no ads, price: $90k/y, remove: [ads], sites: [{name: west, kind: region}]}
