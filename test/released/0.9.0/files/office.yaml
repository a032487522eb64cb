title: Is the office application up while people work?
architecture: active-passive
node: {failures: {hardware: {life: 1y}}}
detection: {check: {every: 10s, misses: 3, timeout: 5s, fixedRate: true}}
stalls: {lasts: 5s, every: 30d, kind: freeze, rejoin: 5min}
takeoverFailed: waits for a person
repairContracts: {gold: {repair: 6h, hours: around the clock, price: $1500/y, per: cluster}, silver: {like: four-hour}}
repairContract: gold
staffHours: 20
horizon: 2y
objectives: {availability: 99%, hours: 08:00-20:00, days: 5, rto: 48h, compliance: {years: 50%}}
downtimeCost: {staff: {people: 12, each: $45/h, idle: 50%, hours: 8, days: 5}}
