title: Do keys take the notations of their flags?
architecture: active-passive
regions: 2
quorum: {witness: none}
objectives: {rto: "node=2m,site=4h"}
network: {partitions: "4/y,10m"}
prices: {server: $19k}
node: {failures: {hardware: {mtbf: never, mttr: 4h}}}
