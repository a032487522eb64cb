needs:
  siteLossEvery: 80y
recovery:
  leadTime: 2d
tables:
  tiers: impacts.csv
# hasim may replace this file until you edit it. Checksum: 03288f3ebea7e59b
