title: What do ransomware and silent corruption cost?
architecture: active-passive
node: {mtbf: 2y, mttr: {shifted: {by: 1h, distribution: {exponential: 3h}}}}
storage: {kind: raid, count: 3, units: 8, survives: 2, mtbf: 50y}
ransomware: {every: 10y, dwell: {exponential: 10d}, destroysBackups: 50%, rebuild: 2d, restore: 8h}
silentCorruption: {every: 5y, dwell: 7d, rebuild: 1h, restore: 8h}
backup: {every: 24h, success: 98%, retention: 30d, dailyChange: 2%, immutable: {every: 7d, retention: 90d, price: $12k/y}}
dataSize: 2TB
downtimeCost: $2000/h
dataLossCost: $300/h
dataValue: $3M
