# Defaults for disaster recovery at another site.
recovery:
  detect: {value: 90s, low: 30s, high: 5min, grade: vendor, source: "Amazon Route 53 developer guide: one health check every 30s, and unhealthy after 3 failures"}
  declare: {value: {lognormal: {mean: 45min, sigma: 0.5}}, low: {lognormal: {mean: 15min, sigma: 0.5}}, high: {lognormal: {mean: 3h, sigma: 0.5}}, grade: assumed, source: "5 min to acknowledge the page and 15 to 30 min to engage responders, followed by the decision to declare a disaster"}
  manual: {value: {lognormal: {mean: 3h, sigma: 0.6}}, low: {lognormal: {mean: 1h, sigma: 0.6}}, high: {lognormal: {mean: 8h, sigma: 0.6}}, grade: assumed, source: "responders improvise a step that the DR plan did not foresee, at night"}
  comeBack: {value: {lognormal: {mean: 30min, sigma: 0.5}}, low: {lognormal: {mean: 10min, sigma: 0.5}}, high: {lognormal: {mean: 2h, sigma: 0.5}}, grade: assumed, source: "the failover is reversed by responders who are already engaged"}
  lag: {value: 1s, low: 100ms, high: 60s, grade: vendor, source: "Amazon Aurora user guide: cross-region replication lag is typically under 1s"}
  diskLag: {value: 5s, low: 1s, high: 60s, grade: vendor, source: "continuous replication of disks: Zerto writes a checkpoint as often as every 5 seconds (its forum), and AWS Elastic Disaster Recovery states an RPO of seconds (as quoted by others)"}
  newRegion: {value: {lognormal: {mean: 2d, sigma: 0.5}}, low: {lognormal: {mean: 4h, sigma: 0.5}}, high: {lognormal: {mean: 7d, sigma: 0.5}}, grade: assumed, source: "accounts, quotas, networks and images are set up in a cloud region that has never been used"}
  newCloud: {value: {lognormal: {mean: 3d, sigma: 0.5}}, low: {lognormal: {mean: 1d, sigma: 0.5}}, high: {lognormal: {mean: 21d, sigma: 0.5}}, grade: assumed, source: "an estimate for an owner of servers who rents in a cloud that nobody prepared. It takes what a new region takes, and also a contract and the conversion of the images"}
  regionLossEvery: {value: 200y, low: 1000y, high: 50y, grade: assumed, source: "a guess: a region has several buildings that are kilometers apart, so it is lost for good less often than one of them"}
  dailyChange: {value: 5%, low: 1%, high: 20%, grade: vendor, source: "the average that the author of Veeam's Restore Point Simulator suggests (blog.dewin.me, 2015): most VMs change by 1 to 2% a day, and busy mail and database servers by 10 to 20%"}
  writePeak: {value: 3, low: 1, high: 6, grade: assumed, source: "a day's writes arrive in eight office hours. Microsoft's bandwidth estimates for Exchange Online put a day's traffic into eight hours, and double that for the peak (as quoted by richfrombechtle.wordpress.com)"}
  startRate: {value: 1000/h, low: 200/h, high: 2000/h, grade: vendor, source: "Azure Site Recovery fails over 1,000 to 2,000 machines an hour in one subscription (vmware-physical-large-deployment.md in its documentation, 2019). The low end is a guess for a few hosts"}
  people: {value: 4, low: 2, high: 12, grade: assumed, source: "a guess at how many work on the recovery of a whole site at any time, day and night"}
  tests:
    halfLife: {value: 1y, low: 2y, high: 183d, grade: assumed, source: "untested DR plans fail in 5 to 30% of cases"}
  failback:
    after: {value: {lognormal: {mean: 3d, sigma: 0.8}}, low: {lognormal: {mean: 1d, sigma: 0.8}}, high: {lognormal: {mean: 14d, sigma: 0.8}}, grade: assumed, source: "time to copy the data back and schedule an overnight window"}
    takes: {value: {lognormal: {mean: 10min, sigma: 0.5}}, low: {lognormal: {mean: 2min, sigma: 0.5}}, high: {lognormal: {mean: 60min, sigma: 0.5}}, grade: assumed, source: "a planned switchover: writes stop, the remaining data is copied, and clients are redirected"}
  steps:
    failover:
      takes: {value: {lognormal: {mean: 15min, sigma: 0.5}}, low: {lognormal: {mean: 5min, sigma: 0.5}}, high: {lognormal: {mean: 60min, sigma: 0.5}}, grade: assumed, source: "Camunda 8 documentation: about 15 min for an operator to fail over between two regions"}
      success: {value: 90%, low: 70%, high: 98%, grade: assumed, source: "untested DR plans fail in 5 to 30% of cases"}
    redirect:
      takes: {value: 60s, low: 30s, high: 5min, grade: vendor, source: "Amazon Route 53 developer guide: a DNS TTL of 60s for failover records"}
      success: {value: 100%, grade: assumed, source: "clients whose resolver ignores the DNS TTL are not counted"}
    scaleUp:
      takes: {value: {lognormal: {mean: 15min, sigma: 0.5}}, low: {lognormal: {mean: 5min, sigma: 0.5}}, high: {lognormal: {mean: 60min, sigma: 0.5}}, grade: assumed, source: "several rounds of instance launches at 1 to 5 min each, plus warm-up"}
      success: {value: 99%, low: 95%, high: 100%, grade: assumed, source: "launch success under normal conditions, as in a test or when only this site is down"}
      rush: {value: 95%, low: 80%, high: 99%, grade: assumed, source: "in a regional outage, all customers scale up elsewhere at once and capacity runs out. AWS Fault Injection Service can simulate this. The remedy is static stability (servers that are already running)"}
    restore:
      takes: {value: {lognormal: {mean: 4h, sigma: 0.5}}, low: {lognormal: {mean: 1h, sigma: 0.5}}, high: {lognormal: {mean: 12h, sigma: 0.5}}, grade: assumed, source: "1 TB at 100 MB/s, followed by checks. Specify size and rate for a better estimate"}
      success: {value: 95%, low: 80%, high: 99%, grade: assumed, source: "a backup may be unreadable, or its encryption key may be missing"}
    replay:
      takes: {value: {lognormal: {mean: 20min, sigma: 0.5}}, low: {lognormal: {mean: 5min, sigma: 0.5}}, high: {lognormal: {mean: 2h, sigma: 0.5}}, grade: assumed, source: "the logs written since the backup are replayed at 50 to 200 MB/s"}
      success: {value: 100%, grade: assumed, source: "replay failures are counted under the restore step"}
    verify:
      takes: {value: {lognormal: {mean: 20min, sigma: 0.3}}, low: {lognormal: {mean: 5min, sigma: 0.3}}, high: {lognormal: {mean: 60min, sigma: 0.3}}, grade: assumed, source: "responders verify the service before they admit users"}
      success: {value: 95%, low: 80%, high: 99%, grade: assumed, source: "untested DR plans fail in 5 to 30% of cases"}
    promote:
      takes: {value: {lognormal: {mean: 5min, sigma: 0.5}}, low: {lognormal: {mean: 1min, sigma: 0.5}}, high: {lognormal: {mean: 15min, sigma: 0.5}}, grade: assumed, source: "AWS gives no figure. Amazon Aurora user guide, global database failover: a secondary cluster typically becomes the primary within a few minutes. Amazon RDS user guide, Promoting a read replica: several minutes or longer, with a reboot"}
      success: {value: 95%, low: 80%, high: 99%, grade: assumed, source: "untested DR plans fail in 5 to 30% of cases. A promoted Aurora cluster does not inherit the configuration of the primary (Amazon Aurora user guide)"}
  managed:
    scaleUp:
      takes: {value: {lognormal: {mean: 12min, sigma: 0.3}}, low: {lognormal: {mean: 5min, sigma: 0.3}}, high: {lognormal: {mean: 30min, sigma: 0.3}}, grade: assumed, source: "Amazon RDS and Aurora user guides, Getting started: a new instance takes up to 20 minutes, which 97% of these do"}
  pilot-light:
    scaleUp:
      takes: {value: {lognormal: {mean: 30min, sigma: 0.4}}, low: {lognormal: {mean: 10min, sigma: 0.4}}, high: {lognormal: {mean: 2h, sigma: 0.4}}, grade: assumed, source: "all servers are started in sequence. AWS states tens of minutes to hours for a pilot light"}
      success: {value: 98%, low: 90%, high: 100%, grade: assumed, source: "like warm-standby, but every server has to be launched"}
      rush: {value: 90%, low: 70%, high: 98%, grade: assumed, source: "in a regional outage, all customers scale up elsewhere at once and capacity runs out. A pilot light has to launch every server"}
