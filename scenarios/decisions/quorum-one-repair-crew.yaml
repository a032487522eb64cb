# A quorum runs on unreliable machines, and one crew repairs them all.
#
# More nodes do not always help. Seven voters would be enough if every repair began immediately. With one crew, failed machines
# queue for repair and no cluster size meets the target; a second crew is the fix. Eleven voters have the least downtime, 29.5 h a
# year. Nine are within 1% of that, so the plan offers nine as the fallback.
# Run: hasim plan scenarios/decisions/quorum-one-repair-crew.yaml
# Variant: quorum-three-repair-crews.yaml.
title: How many quorum members does 99.95% need with one repair crew?
node: {failures: {hardware: {mtbf: {exponential: 30d}, mttr: {exponential: 36h}}}}
crews: 1
detection: immediate
failover: immediate
coverage: 100%
scope: cluster # leave out the outages of the network, the racks and the site
needs:
  services: [{kind: stateful}]
  objectives: {availability: 99.95%}
  constraints: {architectures: [quorum]}
expect:
  - {figure: obstacle.relaxations.0.objective, equals: availability}
  - {figure: obstacle.relaxations.0.to, equals: quorum/9}
