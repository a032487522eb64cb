# Variant of managed-database-rds.yaml with one input changed: downtime costs $1,500 a minute.
#
# The 59.3s a year that Aurora's faster failover removes are now worth $1,482, more than the $1,227 that it adds. A Patroni that
# never failed would save $8,540, still less than the $8,926 that it adds.
# Run: hasim plan scenarios/decisions/managed-database-aurora.yaml
title: RDS, Aurora or Patroni, with downtime at $1,500 a minute?
environment: none # compare only the databases, with their zones and region
downtimeCost: $1500/min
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
  - {figure: recommendation.changes.length, value: 1, source: "the options exclude each other"}
  - {figure: recommendation.changes.0, equals: Aurora}
  - {figure: recommendation.infrastructure, value: 10392.6, within: 1e-4, source: "2 × ($0.52 × 8,766 + $138) + $1,000"}
  - {figure: recommendation.downtimePerYear, value: 2082.3, within: 1e-3, source: "1,800s + 1.129 × 37.5s + 240s"}
