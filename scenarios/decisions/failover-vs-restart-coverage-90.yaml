# A server crashes once a year and is back in five minutes. A standby would take over automatically nine times in ten.
#
# A second server can increase downtime if a failed takeover waits for an operator even though the first server is up again. One
# takeover in ten waits 90 minutes, or nine minutes a year on average, which is longer than the restart. At $20,000 a minute, the
# pair pays off once fewer than one takeover in 25 fails.
# Try: takeoverFailed: goes back, as in Pacemaker, Patroni and Kubernetes. The pair then pays off as it is.
# Variant: failover-vs-restart-coverage-99.yaml.
title: Does a standby help that needs a person one time in ten?
node: {failures: {crash: {life: {exponential: 1y}, repair: {exponential: 5min}, crew: false}}}
coverage: 90%
takeover: {exponential: 30s}
manualRecovery: {exponential: 90min}
takeoverFailed: waits for a person
needs:
  downtimeCost: $20k/min
  constraints: {architectures: [single, active-passive], repairContracts: [four-hour], maxNodes: 2}
expect:
  - {figure: recommendation.strategy, equals: none}
  - {figure: recommendation.candidate.architecture, equals: single}
  - {figure: recommendation.because.2.decides, equals: manualRecovery}
  - {figure: recommendation.wouldChangeIf.1.input, equals: takeoversThatFail}
  - figure: recommendation.wouldChangeIf.1.value
    value: 0.039
    within: 0.03
    source: "a pair costs $9820 a year more, 29.5 s of downtime: 5 min - 30 s of failover - 30 s of stalled writes - 29.5 s is what a share of 90 min may be"
