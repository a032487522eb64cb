# A process freezes for a couple of seconds, as in a garbage collection pause.
#
# A pause shorter than the detection timeout costs only its own length; a longer one causes a failover. A pause of 2.5 s can go
# either way, depending on when the last heartbeat arrived. Expect half of the pauses to be detected: detection takes 3 s − U(0,
# 1 s), which is below 2.5 s half of the time.
# Try: for: 1500ms, which is never detected, or --detection '{heartbeat: {every: 1s, misses: 5}}'.
#
# Expected values: P(3 − U < 2.5) = 1/2. The outage lasts 2.5 s if undetected, and otherwise the detection time plus 5 s. The mean
# is ½ · 2.5 s + ½ · (2.25 s + 5 s) = 4.875 s.
title: A process freezes for 2.5 s - is that a failover?
architecture: active-passive
nodes: 2
detection: {heartbeat: {every: 1s, misses: 3}}
takeover: 5s
coverage: 100%
experiment:
  lasts: 5min
  trials: 2000
  faults:
    - {at: 1min, kind: freeze, target: primary, for: 2500ms}
  thresholds: [ttr < 8s]
expect:
  - {figure: passed, equals: "true"}
  - {figure: timeToRecover.mean, value: 4.875s, source: heartbeat arithmetic}
  - {figure: notDetected, between: [890, 1110], source: "binomial with 2000 and 1/2, five standard errors"}
