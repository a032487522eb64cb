# The design that hasim plan recommends for "plan":
# a 2-node active-passive cluster (4-hour hardware support).
# Includes: a witness, fencing by Patroni, a sync replica and a daily backup.
# Assumption: It relies on etcd on both nodes and on a witness.
# To check this design against the same targets, pass this file to hasim run.
nodes: 2 # including spares
platform:
  name: patroni
  coordinatorsIn:
    - node-1
    - node-2
    - elsewhere
repairContract: four-hour # recommended by hasim plan
architecture: active-passive # recommended by hasim plan
replication:
  mode: sync
quorum:
  policy: majority
  witness:
    kind: cloud
backup:
  every: 24h
  success: 100%
state: stateful
objectives:
  # your targets
  rto: 10m
  covers: cluster
needs:
  survive: none
  safeguards:
    required: true
environment: datacenter
scope: infrastructure # the causes of downtime that decide: cluster, infrastructure or production
