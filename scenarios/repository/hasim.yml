# What the code cannot say: the target, what downtime costs, and what users need.
objectives:
  availability: 99.95%
downtimeCost: $100/min
services:
  api: {optional: false}
