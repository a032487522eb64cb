# A payment gateway loses orders within seconds of an outage, and must never lose a payment.
#
# This is the case for active-active, because a standby takes 30 s to take over. When every server is active on replicated data,
# the others keep serving and only in-flight requests are retried. It needs a platform such as Galera, where the minority side of
# a partition stops writing.
# Run: hasim plan scenarios/decisions/payment-gateway-rto-10s.yaml
# Variant: payment-gateway-rto-2min.yaml.
title: Payment gateway with a 10-second RTO and no data loss
license: none # compare only the designs
needs:
  services: [{name: payment gateway, kind: stateful}]
  objectives: {rto: 10s, rpo: 0s}
  constraints: {architectures: [backup-and-restore, active-passive, active-active], platforms: [sql-server, galera], repairContracts: [four-hour]}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-active}
  - {figure: recommendation.because.0.decides, equals: rto}
