# The twin of payment-gateway.yaml with one input changed: it may be away for two minutes.
#
# Then the takeover of a pair is quick enough, and the load balancer is saved.
title: What should a payment gateway run on that may be away for two minutes?
needs:
  services: [{name: payment gateway, kind: stateful}]
  objectives: {rto: 2min, rpo: 0s}
  constraints: {architectures: [backup-and-restore, active-passive, active-active], platforms: [sql-server, galera], repairContracts: [four-hour]}
expect:
  - {figure: recommendation.strategy, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.because.0.decides, equals: rpo}
