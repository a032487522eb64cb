# A pair of servers runs analytics that may be away for two days. Was it the wrong thing to buy, and what now?
#
# Teaches that what to buy and what to change are two questions. Bought anew, a server and a rebuild script would do and cost less; the
# pair that is there does what is asked too, so the least change is to check its safeguards.
# Its twin: a-server-that-is-there.yaml.
title: What should become of the pair that we have?
needs:
  objectives: {rto: 48h}
  today: {architecture: active-passive, repairContract: next-business-day}
  constraints: {repairContracts: [next-business-day], architectures: [single, backup-and-restore, active-passive], maxNodes: 2}
expect:
  - {figure: recommendation.strategy, equals: dr}
  - {figure: recommendation.candidate.architecture, equals: backup-and-restore}
  - {figure: options.1.architecture, equals: active-passive}
  - {figure: options.1.is.0, equals: leastChange}
  - {figure: options.1.is.1, equals: today}
  - {figure: options.1.objectives.0.verdict, equals: met}
