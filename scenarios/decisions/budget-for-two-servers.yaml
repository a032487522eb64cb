# A server that is down for a day once a year meets the targets, and the budget covers a second one.
#
# The cheapest sufficient design and the best design within the budget can differ, and the plan reports both. Two servers that
# fail independently are down together (24 h/8790 h)² of the time.
# Run: hasim plan scenarios/decisions/budget-for-two-servers.yaml
# Variant: budget-for-one-server.yaml.
title: Stateless service with a budget of $20,000 a year
state: stateless
node: {failures: {hardware: {mtbf: {exponential: 1y}}}}
detection: immediate
failover: immediate
coverage: 100%
mttr: {exponential: 24h}
crews: unlimited
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  objectives: {availability: 99%}
  budget: $20k/y
  constraints: {architectures: [single, active-passive], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: neither}
  - {figure: recommendation.candidate.architecture, equals: single}
  - {figure: options.1.is.0, equals: bestForBudget}
  - {figure: options.1.architecture, equals: active-passive}
  - {figure: options.1.unavailability, value: 7.4550e-6, within: 1e-4, source: "q², q = 24 h/8790 h"}
