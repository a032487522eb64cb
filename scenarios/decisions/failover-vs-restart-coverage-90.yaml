# A server crashes once a year and is back in five minutes. A standby would take over automatically nine times in ten.
#
# A second server can increase downtime if a failed failover waits for an operator even though the first server is up again. One
# failover in ten waits 90 minutes, or nine minutes a year on average, which is longer than the restart. At $20,000 a minute, the
# pair pays off once fewer than one failover in 12 fails, provided that drills prevent 58% of those failures.
# Run: hasim plan scenarios/decisions/failover-vs-restart-coverage-90.yaml
# Try: set `takeoverFailed: goes back`, so that the first server resumes the service, as in Pacemaker, Patroni and Kubernetes. The
# pair then pays off.
# Variant: failover-vs-restart-coverage-99.yaml.
title: Is a standby worth it if only 90% of failovers succeed?
node: {failures: {crash: {mtbf: {exponential: 1y}, mttr: {exponential: 5min}, crew: false}}}
coverage: 90%
failover: {exponential: 30s}
manualRecovery: {exponential: 90min}
takeoverFailed: waits for a person
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  downtimeCost: $20k/min
  constraints: {architectures: [single, active-passive], repairContracts: [four-hour], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: neither}
  - {figure: recommendation.candidate.architecture, equals: single}
  - {figure: recommendation.because.2.decides, equals: manualRecovery}
  - {figure: recommendation.wouldChangeIf.2.input, equals: takeoversThatFail}
  - figure: recommendation.wouldChangeIf.2.value
    value: 0.084
    within: 0.03
    source: "the pair and its drills cost $16,500 a year more, which equals 49.5 s of downtime; break-even is (5 min - 30 s of failover - 30 s of stalled writes - 49.5 s) / 90 min / 0.42"
