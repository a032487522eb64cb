# RDS Multi-AZ, Aurora or our own Patroni? We run RDS today, and Patroni would take two more staff hours a week.
#
# Each option has two instances with 4 cores and 32 GB. A year has 8,766 hours, and a staff hour costs $100.
#   RDS      2 × ($0.45/h + $138 of storage) + 10 hours     = $9,165 a year
#   Aurora   2 × ($0.52/h + $138 of storage) + 10 hours     = $10,393, or $1,227 more
#   Patroni  2 × ($0.2016/h + $96 of storage) + 140 hours   = $17,726, plus $365 of traffic between its zones, or $8,926 more
# All three go down with their region, for 1,800s a year. RDS and Aurora fail over 1.129 times a year (1.029 host failures and 0.1
# zone outages), in 90s and 37.5s, and lose 240s to incidents of the service. So RDS is down for 2,142s, and Aurora for 59.3s less.
# At $500 a minute that saves $494, which is less than it costs. Even a Patroni that never failed would save only 342s, or $2,850.
# Run: hasim plan scenarios/decisions/managed-database-rds.yaml
# Variant: managed-database-aurora.yaml.
title: RDS, Aurora or Patroni, with downtime at $500 a minute?
environment: none # compare only the databases, with their zones and region
downtimeCost: $500/min
stack:
  services:
    database: {managed: aws-rds-multi-az, size: db.r6g.xlarge}
needs:
  constraints: {keep: all}
  upgrades:
    - name: Aurora
      replace: {database: {managed: aws-aurora, size: db.r6g.xlarge}}
    - name: our own Patroni
      replace:
        database: {architecture: active-passive, platform: patroni, replication: {mode: sync}, size: r6g.xlarge, staffHours: 100}
expect:
  - {figure: recommendation.changes.length, value: 0, source: "neither option saves what it costs"}
  - {figure: recommendation.infrastructure, value: 9165.4, within: 1e-4, source: "the cost of RDS, from the header"}
  - {figure: recommendation.downtimePerYear, value: 2141.6, within: 1e-3, source: "1,800s + 1.129 × 90s + 240s"}
  - {figure: changes.0.id, equals: Aurora}
  - {figure: changes.0.downtimeRemoved, value: 59.27, within: 5e-3, source: "1.129 × (90s − 37.5s)"}
  - {figure: changes.1.extraCost, value: 8926, within: 1e-3, source: "the cost of Patroni, from the header"}
