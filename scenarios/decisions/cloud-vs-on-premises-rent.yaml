# A pair for the customer database: two servers in the server room, or two cloud instances of the same size?
#
# Compare total costs, not machine prices: power, space and a repair contract on premises, storage volumes in the cloud, and
# failover software and staff time in both. At $4,000 a year per instance, renting is cheaper, and a broken machine is replaced in
# minutes. Above $5,048, renting costs more. Enter the price of an instance that matches one of your servers.
# Run: hasim plan scenarios/decisions/cloud-vs-on-premises-rent.yaml
# Variant: cloud-vs-on-premises-buy.yaml.
title: Cloud or on premises, at $4,000 a year per cloud instance?
environment: none # compare only the clusters
needs:
  objectives: {availability: 99.99%}
  data: {size: 200GB}
  prices: [own-hardware, {like: cloud, instance: $4000/y}]
  constraints: {architectures: [active-passive], maxNodes: 2}
  safeguards: {required: true}
expect:
  - {figure: recommendation.choice, equals: ha}
  - {figure: recommendation.candidate.architecture, equals: active-passive}
  - {figure: recommendation.candidate.repairContract, equals: cloud-replace}
  - figure: recommendation.wouldChangeIf.2.value
    value: 5048
    within: 1e-3
    source: "the on-premises pair costs $2,096 a year more, so each instance may cost $4,000 + $2096/2"
