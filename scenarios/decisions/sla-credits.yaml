# A server is down for a day once a year. Customers get part of their fee back for each month that misses the SLA.
#
# No downtime cost is given, but customers pay $40k a month, so the SLA sets the price. A month with a one-day outage has 96.7%
# availability, which refunds 30% of its fee; after a day and a half the whole fee is refunded.
# The terms are those of the Amazon Compute Service Level Agreement for multiple zones: https://aws.amazon.com/compute/sla/.
# Run: hasim plan scenarios/decisions/sla-credits.yaml
# Variant: sla-without-credits.yaml.
title: Does a second server pay off if outages cost SLA credits?
state: stateless
node: {failures: {hardware: {mtbf: {exponential: 1y}}}}
detection: immediate
failover: immediate
coverage: 100%
mttr: {exponential: 24h}
crews: unlimited
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  slaCredit: {fee: $40k/month, below: {99.99%: 10%, 99%: 30%, 95%: 100%}}
  constraints: {architectures: [single, active-passive], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.because.0.decides, equals: slaCredit}
  - {figure: candidates.1.architecture, equals: single}
  - figure: candidates.1.credits
    between: [$14500, $17400]
    source: >-
      12 · $40k · (10 % · 0.08222 + 20 % · 0.06104 + 70 % · 0.01824) = $15,935, from the probabilities that a month has more than 0.01%, 1% and 5%
      downtime (occupation time of a two-state Markov chain); a range, because hasim simulates it
