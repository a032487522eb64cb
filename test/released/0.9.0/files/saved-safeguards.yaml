architecture: active-passive
safeguards: true
needs:
  safeguards:
    waive: [backup]
detection:
  heartbeat: {every: 5s, misses: 4}
simulation:
  method: episodes
