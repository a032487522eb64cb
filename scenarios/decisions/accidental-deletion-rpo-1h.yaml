# Data on a pair of servers is occasionally deleted by mistake. A deletion may lose one hour of work.
#
# A standby does not help, because the deletion is replicated to it. A snapshot on the same storage does, for $60 a terabyte.
# Run: hasim plan scenarios/decisions/accidental-deletion-rpo-1h.yaml
# Variant: accidental-deletion-rpo-26h.yaml.
title: Records service with a 1-hour RPO for accidental deletion
corruption: {}
needs:
  services: [{name: records, kind: stateful}]
  objectives: {rto: {node: 5min}, rpo: {corruption: 1h}}
  constraints: {architectures: [active-passive], repairContracts: [four-hour], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.candidate.settings, equals: a snapshot every 1 h}
