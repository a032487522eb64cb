# Without checkpoints, a five-day training job takes twenty-five days.
#
# Thirty-two servers each fail once in two months, so the job is interrupted every 45 hours. The cloud replaces the server and the
# job runs again ten minutes later, but from the beginning. Only one attempt in fourteen lasts the five days it needs.
# Try: work: 10d (which takes a year), or compare with training-from-the-last-checkpoint.yaml.
title: How long does a job of five days take without checkpoints?
architecture: training
nodes: 32
node: {failures: {gpu: {life: {exponential: 60d}, repair: immediate, crew: false}}}
detection: immediate
takeover: immediate
coverage: 100%
checkpoints: {every: never, restart: 10min, work: 5d}
horizon: 1y
expect:
  - {figure: figures.jobTakes, value: 25.2030d, within: 1e-3, source: "M·e^(R/M)·(e^(W/M) − 1) with M = 60 d / 32, R = 10 min, W = 5 d"}
