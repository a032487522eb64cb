# A quorum runs on unreliable machines, and one crew repairs them all.
#
# More nodes do not always help. Seven voters would be enough if every repair began immediately. With one crew, failed machines
# queue for repair and no cluster size meets the target; a second crew is the fix. Eleven voters have the least downtime, 29.5 h a
# year. Nine are within 1% of that, so the plan offers nine as the fallback.
# Variant: quorum-three-repair-crews.yaml.
title: How many voters does it take if one crew mends them all?
node: {failures: {hardware: {life: {exponential: 30d}, repair: {exponential: 36h}}}}
crews: 1
detection: immediate
takeover: immediate
coverage: 100%
needs:
  services: [{kind: stateful}]
  objectives: {availability: 99.95%}
  constraints: {architectures: [quorum]}
expect:
  - {figure: obstacle.relaxations.0.objective, equals: availability}
  - {figure: obstacle.relaxations.0.to, equals: quorum/9}
