Title: Keys, words and numbers as people write them
arch: Master-Slave
Nodes: "2"
node: {failures: {Hardware: {MTBF: 1.2 million hours, MTTR: 1h30}, OS: {life: every 5 years}, disk: {life: 500 FIT}}}
coverage: 99,5%
backup: {every: nightly, takes: PT3H}
objectives.uptime: three nines
downtimeCost: $5,000/min
