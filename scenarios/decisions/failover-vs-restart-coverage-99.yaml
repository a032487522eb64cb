# Variant of failover-vs-restart-coverage-90.yaml with one input changed: 99% of takeovers succeed automatically.
#
# A takeover is then faster than a restart on average, and at $20,000 a minute that pays for the second server. Drills pay off
# too: they cost $6400 and save 0.58% × 90 min a year, or $10440.
title: Does a standby help that hardly ever needs a person?
node: {failures: {crash: {life: {exponential: 1y}, repair: {exponential: 5min}, crew: false}}}
coverage: 99%
takeover: {exponential: 30s}
manualRecovery: {exponential: 90min}
takeoverFailed: waits for a person
needs:
  downtimeCost: $20k/min
  constraints: {architectures: [single, active-passive], repairContracts: [four-hour], maxNodes: 2}
expect:
  - {figure: recommendation.strategy, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.because.0.decides, equals: settings}
  - {figure: recommendation.because.1.decides, equals: downtimeCost}
