title: What do our own machines and restart times give?
architecture: active-passive
host: cores=32,memory=256GB,price=$18k
restartTime: 3min
startTime: 1min
defaults: {failures.os.mtbf: 2y}
