# A server writes a report every night. If it is lost, a script rebuilds it from last night's backup.
#
# An RTO of two days does not need a second server. Expect to lose the server about once in thirty years, and half a day of
# reports with it. The rebuild finishes well within 48 h. Most of that time goes to restoring data and deciding to start. A backup
# only counts once it is complete, so it is at most 24 h + 2 h old: an RPO of 26 h is always met, while 24 h would be missed one
# time in twelve.
# Run: hasim run scenarios/backup-and-restore-nightly-report.yaml
# The figures in these comments are for the cluster only. The output also forecasts the downtime in production.
# Try: --rpo 24h, or --rto 4h, which is still met in 97% of years because losses are so rare.
#
# A crashed operating system is rebooted, not rebuilt. The times for people and machines are assumed; restoring 1 TB at 100 MB/s
# takes 3 h.
title: Nightly report server with a 48-hour RTO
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
scope: cluster # leave out the outages of the network, the racks and the site
objectives: {rto: 48h, rpo: 26h}
downtimeCost: $20/h
