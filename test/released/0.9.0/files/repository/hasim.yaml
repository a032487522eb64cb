env: prod
ignore: [legacy/]
variables: {WEB_REPLICAS: 2}
scope: infrastructure
environment: datacenter
entryPoints: [web]
objectives: {availability: 99%, rto: 48h}
downtimeCost: $500/h
services:
  web:
    dependsOn: [payments, {name: cache, hard: false}]
    doesNotDependOn: [reports]
  payments: {availability: 99.95%}
  database: {managed: aws-rds-multi-az}
  cache: {replicas: 2, need: 1}
  reports: {optional: true}
  docs: {ignore: true}
pool: {hosts: 3, zones: 3}
