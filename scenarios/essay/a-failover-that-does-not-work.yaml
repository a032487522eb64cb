# The rare failovers that fail cause most of the downtime.
#
# The standby takes over in 30 s. One failover in forty fails, and the service is down until an operator fixes it (90 minutes) or
# the first server is repaired (eight hours). That adds nearly two minutes per failure on average, four times the cost of the
# successful failovers.
# Try: repair: 2min, for a server that only has to reboot and then resumes the service, so that a failed failover costs almost
# nothing; coverage: 99.9%; or zero-downtime-deployment.yaml, which needs no takeover.
title: What does a failover cost that works in 97.5 % of the cases?
architecture: active-passive
nodes: 2
node: {failures: {hardware: {life: {exponential: 1y}, repair: {exponential: 8h}}}}
detection: immediate
takeover: {exponential: 30s}
coverage: 97.5%
manualRecovery: {exponential: 90min}
expect:
  - {figure: downtimeByPhase.manualRecovery, value: 113.7s, within: 5e-3, source: "2.5 % of 1/(1/1.5 h + 1/8 h) once a year, whoever is first"}
  - {figure: downtimeByPhase.failover, value: 30s, within: 5e-3, source: 30 s once a year}
