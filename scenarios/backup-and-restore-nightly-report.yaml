# A server writes a report every night. If it is lost, a script rebuilds it from last night's backup.
#
# An RTO of two days does not need a second server. Expect one loss in about thirty years, half a day of reports to regenerate,
# and a rebuild well within 48 h, most of it spent on restoring data and on deciding to start. A backup only counts once it is
# complete, so it is at most 24 h + 2 h old: one loss in twelve would miss an RPO of 24 h, and none an RPO of 26 h.
# Try: --rpo 24h, or --rto 4h, which is still met in 97% of years because losses are so rare.
#
# A crashed operating system is rebooted, not rebuilt. The times for people and machines are assumed; restoring 1 TB at 100 MB/s
# takes 3 h.
title: Is a rebuild script enough for the nightly report?
architecture: backup-and-restore
node:
  failures:
    hardware: {}
    os: {recovery: in-place}
    application: {}
detection: {uniform: [0s, 15min]}
backup:
  every: 24h
  takes: 2h
  declare: {lognormal: {mean: 3h, sigma: 0.6}}
  provision: {lognormal: {mean: 1h, sigma: 0.5}}
  restore: {lognormal: {mean: 4h, sigma: 0.5}}
objectives: {rto: 48h, rpo: 26h}
downtimeCost: $20/h
