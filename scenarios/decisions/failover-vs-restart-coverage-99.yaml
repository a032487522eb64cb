# Variant of failover-vs-restart-coverage-90.yaml with one input changed: 99% of failovers succeed automatically.
#
# A failover is then faster than a restart on average, and at $20,000 a minute that pays for the second server. Drills pay off
# too: they cost $6,400 and save 0.58% × 90 min a year, or $10,440.
# Run: hasim plan scenarios/decisions/failover-vs-restart-coverage-99.yaml
title: Is a standby worth it if 99% of failovers succeed?
node: {failures: {crash: {mtbf: {exponential: 1y}, mttr: {exponential: 5min}, crew: false}}}
coverage: 99%
failover: {exponential: 30s}
manualRecovery: {exponential: 90min}
takeoverFailed: waits for a person
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  downtimeCost: $20k/min
  constraints: {architectures: [single, active-passive], repairContracts: [four-hour], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.because.0.decides, equals: settings}
  - {figure: recommendation.because.1.decides, equals: downtimeCost}
