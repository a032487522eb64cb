# A server that crashes once a year and is up again in five minutes; a standby that takes over by itself nine times of ten.
#
# Teaches that a second server can make things worse, where a takeover that failed waits for a person though the first server is up
# again. The tenth takeover waits for an hour and a half: nine minutes a year on average, more than the restart takes.
# From fewer than one in 25 on the pair is worth its price, at $20 000 a minute.
# Try: takeoverFailed: goes back, as Pacemaker, Patroni and Kubernetes do it: then it is worth its price at once.
# Its twin: pair-better-than-a-restart.yaml.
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
