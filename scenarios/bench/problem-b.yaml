# Five services on six servers, one of them a hot spare: the main benchmark of hasim's speed.
#
# Every server, including the spare, has an MTBF of 4380 h. A failure is detected after 3 to 4 s (one heartbeat a second, the last
# one up to a second earlier). A failover takes 30 s on average, and its target may fail meanwhile. One crew repairs a server in
# 8 h, and a repaired server becomes the spare. The system is down when fewer than five services run, about 1.1e-4 of the time.
# One run is ten years of 365 days. bench/ has the same model in C++.
title: Five services and a hot spare (speed benchmark B)
architecture: n+1
nodes: 6
node:
  failures:
    hardware:
      mtbf: {exponential: 4380h}
      mttr: {exponential: 8h}
standby: {factor: 100%, latent: 0%}
crews: 1
detection: {uniform: [3s, 4s]}
failover: {lognormal: {mean: 30s, sigma: 0.5}}
coverage: 100%
horizon: 87600h
warmup: 200h
