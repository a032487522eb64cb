# What the code cannot say: the target, and what downtime costs.
objectives:
  availability: 99.95%
downtimeCost: $100/min
