# A server is down for a day once a year. Downtime costs $300 an hour, and $1,200 after the eighth hour, when customers start to leave.
#
# The mean hourly cost is not enough. One day-long outage costs three times as much as 24 short ones, which justifies a second
# server. The simulation gives the distribution of outage lengths; in closed form, each outage costs $300 · 24 + $900 · 24 ·
# e^(-8/24).
# Run: hasim plan scenarios/decisions/downtime-cost-escalating.yaml
# Variant: downtime-cost-flat.yaml.
title: Does a second server pay off if long outages cost more per hour?
state: stateless
node: {failures: {hardware: {mtbf: {exponential: 1y}}}}
detection: immediate
failover: immediate
coverage: 100%
mttr: {exponential: 24h}
crews: unlimited
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  downtimeCost: {flat: $300/h, after: {8h: $1200/h}}
  constraints: {architectures: [single, active-passive], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.because.0.decides, equals: downtimeCost}
  - {figure: candidates.1.architecture, equals: single}
  - figure: candidates.1.outageCost
    between: [$21000, $24500]
    source: "(300 · 24 + 900 · 24 · e^(-1/3)) · 8766/8790 = $22,615; a range, because hasim simulates it"
