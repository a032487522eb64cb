# A mean downtime of 24 minutes a year can be one eight-hour outage in twenty years.
#
# A server fails once in twenty years and takes eight hours to repair. No year has the average of 24 minutes: nineteen in twenty
# have no downtime, and one loses a working day. One year of monitoring usually shows 100%, and so do most one-year simulations.
# This is why hasim simulates until it has seen enough outages, and gives every figure a confidence interval.
# Try: --method crude --years 1 --replications 20, to see how little twenty years of data show.
title: What does a mean of 24 minutes a year look like?
architecture: single
node: {failures: {hardware: {life: {exponential: 20y}, repair: {exponential: 8h}}}}
detection: immediate
takeover: immediate
coverage: 100%
expect:
  - {figure: downtimePerYear, value: 1439.934s, within: 1e-5, source: "8 h of 20 y and 8 h"}
  - {figure: yearlyDowntime.without, value: 0.9511860210774388, within: 1e-6, source: "it works when the year begins, and e^(−1/20)"}
