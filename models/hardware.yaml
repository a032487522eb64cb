# How servers fail: failure modes, each with its own clock. A scenario that names no failures has hardware, os and application;
# those with onlyIfNamed have to be asked for.
# low and high bracket what is plausible; grade says what stands behind the value.
failures:
  hardware:
    life:
      value: {exponential: {rate: 2.9%/y}}
      low: {exponential: {rate: 2%/y}}
      high: {exponential: {rate: 8%/y}}
      grade: measured
      source: more than 5 of 64 000 servers a day at Amazon, as quoted with Jeff Dean's list of first-year failures
      note: Any hardware fault that stops the server. Crash rates of 2-4 % a year are reported elsewhere; 8 % is the highest
        we know of. Large mixed fleets look exponential; one young cluster may not (try a Weibull shape of 0.7). Compute nodes at
        Los Alamos (1995 to 2005) had 0.7 hardware failures a year; for GPU servers use the mode gpu.
    crew:
      value: true
      grade: assumed
      source: a person has to come
    recovery:
      value: failover
      grade: assumed
      source: the work cannot wait for a spare part
  os:
    class:
      value: application
      grade: assumed
      source: its machine restarts, with all that is on its disks
    life:
      value: {exponential: {rate: 1/y}}
      low: {exponential: {rate: 0.5/y}}
      high: {exponential: {rate: 2/y}}
      grade: assumed
      source: 0.5 to 2 kernel panics or hangs per server and year, common planning range
      note: Google reports that servers crash at least twice a year, planned restarts and hardware included (Jeff Dean).
    repair:
      value: {lognormal: {mean: 5min, sigma: 0.5}}
      low: {lognormal: {mean: 2min, sigma: 0.5}}
      high: {lognormal: {mean: 15min, sigma: 0.5}}
      grade: assumed
      source: reboot of a server with firmware checks; guests boot in 1 to 5 minutes
    crew:
      value: false
      grade: assumed
      source: a watchdog or fencing reboots the node
    recovery:
      value: failover
      grade: assumed
      source: a reboot takes longer than a takeover
  application:
    class:
      value: application
      grade: assumed
      source: the process is gone, its machine runs on
    life:
      value: {exponential: {rate: 4/y}}
      low: {exponential: {rate: 1/y}}
      high: {exponential: {rate: 12/y}}
      grade: assumed
      source: 1 to 12 crashes per instance and year, common planning range
      note: Crashes come in bursts after a deployment; that is not modelled here.
    detection:
      value: {uniform: [0s, 2s]}
      low: immediate
      high: {uniform: [20s, 30s]}
      grade: assumed
      source: a process that dies closes its sockets, which its supervisor or its peers notice within a second or two
      note: The high value is a Kubernetes probe every 10 s that must fail 3 times.
    repair:
      value: {lognormal: {mean: 10s, sigma: 0.5}}
      low: {lognormal: {mean: 2s, sigma: 0.5}}
      high: {lognormal: {mean: 60s, sigma: 0.5}}
      grade: assumed
      source: restart of a process by its supervisor, warm-up included
    crew:
      value: false
      grade: assumed
      source: the supervisor restarts it
    recovery:
      value: in-place
      grade: assumed
      source: a restart is quicker than a takeover
  gray:
    onlyIfNamed: {value: true, grade: assumed, source: seldom counted apart from other failures}
    life:
      value: {exponential: {rate: 0.2/y}}
      low: {exponential: {rate: 0.05/y}}
      high: {exponential: {rate: 1/y}}
      grade: assumed
      source: "P. Huang et al., Gray Failure (HotOS 2017): behind most major breakdowns that the authors saw in a cloud; how often is not told"
      note: A server that sends its heartbeats and does no work, because of a slow disk, lost packets or a process that hangs.
    detection:
      value: {lognormal: {mean: 30min, sigma: 1}}
      low: {lognormal: {mean: 5min, sigma: 1}}
      high: {lognormal: {mean: 4h, sigma: 1}}
      grade: assumed
      source: no heartbeat tells; users complain and somebody looks
    repair:
      value: {lognormal: {mean: 15min, sigma: 0.5}}
      low: {lognormal: {mean: 5min, sigma: 0.5}}
      high: {lognormal: {mean: 2h, sigma: 0.5}}
      grade: assumed
      source: switched off and started again by whoever found it
    crew:
      value: false
      grade: assumed
      source: whoever found it restarts it
    recovery:
      value: failover
      grade: assumed
      source: nobody trusts the node before it has been restarted
  flapping:
    onlyIfNamed: {value: true, grade: assumed, source: seldom counted apart from other failures}
    life:
      value: {exponential: {rate: 0.5/y}}
      low: {exponential: {rate: 0.1/y}}
      high: {exponential: {rate: 2/y}}
      grade: assumed
      source: a loose cable, a leak of memory or a bad port, once in two years and server
      note: Short failures in a row. Each costs its detection and its restart again.
    repeats:
      probability: {value: 80%, low: 50%, high: 90%, grade: assumed, source: "it comes back until somebody finds the cause: five times on average"}
      after:
        value: {exponential: 10min}
        low: {exponential: 60min}
        high: {exponential: 1min}
        grade: assumed
        source: what wears it out is still there
    repair:
      value: {lognormal: {mean: 30s, sigma: 0.5}}
      low: {lognormal: {mean: 5s, sigma: 0.5}}
      high: {lognormal: {mean: 5min, sigma: 0.5}}
      grade: assumed
      source: the link is up again, or the process is restarted
    crew:
      value: false
      grade: assumed
      source: it comes back by itself
    recovery:
      value: in-place
      grade: assumed
      source: it is back before a takeover would be done
  # A server with eight GPUs: write failures: {gpu: {}} in place of hardware. A gpu mode with a life of its own takes nothing from here.
  gpu:
    onlyIfNamed: {value: true, grade: assumed, source: most servers have no GPUs}
    customIfLifeGiven: {value: true, grade: assumed, source: a mode with its own failure rate describes another fleet}
    life:
      value: {exponential: {rate: 0.78/y}}
      low: {exponential: {rate: 0.41/y}}
      high: {exponential: {rate: 1.53/y}}
      grade: measured
      source: "InfiniteHBD trace (StepFun), 400 GPU servers for 348 days: 298 hardware faults, 27 times the rate of an ordinary server"
      note: The low value counts only faults of the GPUs, the high value also those of software and of unknown cause. Faults cluster on
        a few servers and in time, which is not modeled.
    repair:
      value: {weibull: {mean: 189h, shape: 0.45}}
      low: {weibull: {mean: 24h, shape: 0.45}}
      high: {weibull: {mean: 250h, shape: 0.45}}
      grade: measured
      source: "InfiniteHBD trace, from fault to return to service: median 33 h, mean 189 h, sigma 2.9; this Weibull distribution matches all three"
      note: One operator's record, so the low and high values are assumed. A scenario's repair or repairContract replaces it.
    crew:
      value: false
      grade: assumed
      source: the measured time includes waiting for a technician and for parts
