# Infant mortality: a new server does not fail at the same rate as one that has run for years.
#
# Take servers with an MTBF of five years. With early failures (Weibull, shape 0.5), nearly half fail in the first year; with a
# constant failure rate (exponential), one in five does. In the long run both fail equally often, and in a large fleet of mixed
# ages they are indistinguishable.
# Try: life: {exponential: 5y}, or shape: 3 for wear-out: 0.6% in the first year.
title: How probable is a failure in the first year?
architecture: single
node: {failures: {hardware: {life: {weibull: {mean: 5y, shape: 0.5}}, repair: {exponential: 8h}}}}
detection: immediate
takeover: immediate
coverage: 100%
horizon: 1y
expect:
  - {figure: mission.unreliability, value: 0.468714, source: "1 − exp(−(1 y / 2.5 y)^0.5), 2.5 y being 5 y / Γ(3)"}
