# What a plan may set on what is bought, and what that does: hasim plan tries these before it buys more.
settings:
  drill:
    every: {value: 91d, low: 30d, high: 183d, grade: assumed, source: "a takeover on purpose each quarter, as rules for banks and cloud providers' guides to reliability have it"}
    hours: {value: 16, grade: assumed, source: "half a day for four people: prepared, done, put back, and what was found is mended"}
    finds: {value: 58%, low: 35%, high: 80%, grade: measured, source: "58 % of catastrophic failures of distributed systems would have been found by simple tests of how they handle errors (Yuan et al., OSDI 2014)"}
  declaration:
    takes: {value: {lognormal: {mean: 15min, sigma: 0.5}}, low: {lognormal: {mean: 5min, sigma: 0.5}}, high: {lognormal: {mean: 45min, sigma: 0.5}}, grade: assumed, source: "page answered in 5 min, and who answers it decides by a written rule, without asking anybody"}
    hours: {value: 16, grade: assumed, source: "a rule that is written, agreed upon and gone through once a year: a day for two people"}
  logs:
    every: {value: 5min, low: 1min, high: 15min, grade: vendor, source: "Amazon RDS user guide, point-in-time recovery: transaction logs are uploaded every 5 minutes"}
  platforms:
    kubernetes:
      gracePeriod: {value: 20s, grade: vendor, source: "kubespray, kubernetes-reliability: fast update and fast reaction, for clusters whose control plane carries the updates"}
      monitorPeriod: {value: 2s, grade: vendor, source: "kubespray, kubernetes-reliability: fast update and fast reaction"}
      leaseRenewal: {value: 4s, grade: vendor, source: "kubespray, kubernetes-reliability: fast update and fast reaction"}
      toleration: {value: 30s, grade: vendor, source: "kubespray, kubernetes-reliability: fast update and fast reaction"}
    patroni:
      ttl: {value: 20s, grade: vendor, source: "patroni docs/dynamic_configuration.rst: at least 20"}
      loopWait: {value: 5s, grade: vendor, source: "patroni docs/dynamic_configuration.rst: at least 1; loop_wait + 2 retry_timeout must not exceed ttl"}
      retryTimeout: {value: 7s, grade: vendor, source: "patroni docs/dynamic_configuration.rst: at least 3; loop_wait + 2 retry_timeout must not exceed ttl"}
    sentinel:
      downAfter: {value: 5s, grade: vendor, source: "Redis documentation, Sentinel quick tutorial: down-after-milliseconds 5000"}
  # What operating practices take of one team's time, however many services it runs. What they achieve is in environments.yaml.
  practices:
    canary:
      hours: {value: 60, low: 30, high: 200, grade: assumed, source: "two weeks to build staged rollouts with automatic checks, written off over four years, and under an hour a week to maintain them"}
    fast-rollback:
      hours: {value: 40, low: 16, high: 120, grade: assumed, source: "a rollback in one step, reversible schema changes, and a rehearsal each quarter"}
      takes: {value: 5min, low: 1min, high: 15min, grade: assumed, source: "one command redeploys the previous release"}
    on-call:
      hours: {value: 208, low: 100, high: 800, grade: assumed, source: "standby pay worth four hours of work for each week of the rotation"}
    overload-protection:
      hours: {value: 60, low: 30, high: 200, grade: assumed, source: "rate limits, load shedding and retry budgets, with a load test each quarter"}
    dependency-fallbacks:
      hours: {value: 80, low: 40, high: 300, grade: assumed, source: "timeouts, circuit breakers, and a cached or reduced response for each dependency, tested twice a year"}
  # A cloud charges nothing for a further zone or region as such. These are the staff hours a year for each one that a plan adds.
  places:
    zone:
      hours: {value: 10, low: 4, high: 40, grade: assumed, source: "subnets and placement rules, and a test of the zone's loss once a year"}
    region:
      hours: {value: 60, low: 20, high: 300, grade: assumed, source: "a second deployment, peering and traffic routing, as for a pilot light"}
