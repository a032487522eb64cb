# A payment gateway: seconds without it are orders lost, and no payment may be forgotten.
#
# Teaches what active-active is for: a standby takes half a minute to take over. Where every server serves on replicated data, the others
# simply go on, and only requests in flight are retried. It takes a platform such as Galera, on which the minority side of a partition stops writing.
# Its twin: payment-gateway-in-a-minute.yaml.
title: What should a payment gateway run on that must be back in ten seconds?
needs:
  services: [{name: payment gateway, kind: stateful}]
  objectives: {rto: 10s, rpo: 0s}
  constraints: {architectures: [backup-and-restore, active-passive, active-active], platforms: [sql-server, galera], repairContracts: [four-hour]}
expect:
  - {figure: recommendation.strategy, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-active}
  - {figure: recommendation.because.0.decides, equals: rto}
