title: How much of a training run is lost to failures?
architecture: training
nodes: 32
node: {failures: {gpu: {life: {exponential: 60d}, repair: immediate, crew: false}}}
checkpoints: {every: 1h, takes: 1min, restart: 10min, work: 5d}
stragglers: {every: 100d, speed: 50%, found: 1h, repair: immediate}
horizon: 1y
