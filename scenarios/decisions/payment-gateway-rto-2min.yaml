# Variant of payment-gateway-rto-10s.yaml with one input changed: the RTO is two minutes.
#
# The failover of an active-passive pair is then fast enough, which saves the load balancer.
# Run: hasim plan scenarios/decisions/payment-gateway-rto-2min.yaml
title: Payment gateway with a 2-minute RTO and no data loss
license: none # compare only the designs
needs:
  services: [{name: payment gateway, kind: stateful}]
  objectives: {rto: 2min, rpo: 0s}
  constraints: {architectures: [backup-and-restore, active-passive, active-active], platforms: [sql-server, galera], repairContracts: [four-hour]}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.because.0.decides, equals: rpo}
