# An existing pair runs analytics that may be down for two days. Was it the wrong purchase, and what should change?
#
# What to buy and what to change are separate questions. For a new system, one server and a rebuild script would be enough and
# cost less. The existing pair also meets the targets, so the smallest change is to check its safeguards.
# Run: hasim plan scenarios/decisions/existing-pair.yaml
# Variant: existing-single-server.yaml.
title: Does our existing active-passive pair meet a 48-hour RTO?
needs:
  objectives: {rto: 48h}
  today: {architecture: active-passive, repairContract: next-business-day}
  constraints: {repairContracts: [next-business-day], architectures: [single, backup-and-restore, active-passive], maxNodes: 2}
expect:
  - {figure: recommendation.choice, equals: neither}
  - {figure: recommendation.candidate.architecture, equals: backup-and-restore}
  - {figure: options.1.architecture, equals: active-passive}
  - {figure: options.1.is.0, equals: leastChange}
  - {figure: options.1.is.1, equals: today}
  - {figure: options.1.objectives.0.verdict, equals: met}
