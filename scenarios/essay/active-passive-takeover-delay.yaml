# A standby takes time to take over, and does no useful work until then.
#
# The servers, failures and 80 requests a second are those of active-active-needs-no-takeover.yaml, but one server handles all
# requests. When it is lost, the service is down for 40 s: 10 s for detection and 30 s for the takeover.
# Try: takeover: {exponential: 5s}.
title: What does a lost server cost where the other one waits?
architecture: active-passive
nodes: 2
service: {demand: 80/s, capacityPerNode: 100/s}
requests: {takes: 10ms}
node: {failures: {hardware: {life: {exponential: 100d}, repair: {exponential: 15min}, crew: false}}}
detection: {exponential: 10s}
takeover: {exponential: 30s}
coverage: 100%
crews: unlimited
expect:
  - {figure: unavailability, value: 4.6407e-6, within: 1e-3, source: "40 s of 100 d and 40 s; both lost at once add 1.1e-8"}
  - {figure: figures.latencyP99, value: 230.26ms, within: 1e-3, source: "M/M/1: ln 100 / (μ − λ)"}
