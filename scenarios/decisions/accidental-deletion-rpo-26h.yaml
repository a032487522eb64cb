# Variant of accidental-deletion-rpo-1h.yaml with one input changed: a deletion may lose 26 hours of work.
#
# The nightly backup is enough.
# Run: hasim plan scenarios/decisions/accidental-deletion-rpo-26h.yaml
title: Records service with a 26-hour RPO for accidental deletion
corruption: {}
needs:
  services: [{name: records, kind: stateful}]
  objectives: {rto: {node: 5min}, rpo: {corruption: 26h}}
  constraints: {architectures: [active-passive], repairContracts: [four-hour], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.candidate.id, equals: active-passive/2/four-hour}
