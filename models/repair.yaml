# Repair contracts: who repairs a failed server, and how quickly.
# law is the repair time, counted from when a technician takes the job.
# hours is when technicians work, if the scenario has workingHours.
# crews is the number of repairs that can run at the same time.
# prices is the price list that goes with the contract.
# price is the cost of the contract alone, for a server from that price list. It scales with the server's price, unless
# the scenario sets it (prices: {like: own-hardware, server: $300k, four-hour: $20k/y}).
# replacesServer means that another machine takes the failed one's place, so a measured repair time (gpu) does not apply.
# backedBy makes a contract a stock of spare servers, each at its price. It names the contract that repairs the broken
# servers, which is paid for too. maxWait is the mean wait for a spare that the stock is sized for.
# No public data gives the mean repair time of a contract. The spread (sigma) of manual repairs is that of hardware
# repairs at Los Alamos (LA-UR-05-7318, 1995 to 2005): median 65 min, mean 7.6h, sigma 1.3.
repair:
  four-hour:
    law:
      value: {lognormal: {mean: 6h, sigma: 1.3}}
      low: {lognormal: {mean: 5h, sigma: 1.3}}
      high: {lognormal: {mean: 8h, sigma: 1.3}}
      grade: assumed
      source: 24x7 support with a technician on site within 4 hours. The mean of 5 to 8h is assumed, and the spread was measured at Los Alamos
    hours: {value: around the clock, grade: vendor, source: "HP Proactive Care data sheet, 4-hour 24x7: 24 hours a day, 7 days a week, including holidays"}
    crews: {value: 1, grade: assumed, source: "one technician per site at a time"}
    price: {value: $1200/y, low: $600/y, high: $2000/y, per: node, grade: assumed, source: "about a tenth of the server's price per year"}
    prices: {value: own-hardware, grade: assumed, source: "a repair contract applies to your own hardware"}
  next-business-day:
    law:
      value: {lognormal: {mean: 36h, sigma: 1.3}}
      low: {lognormal: {mean: 24h, sigma: 1.3}}
      high: {lognormal: {mean: 72h, sigma: 1.3}}
      grade: assumed
      source: the mean of 24 to 72h, including weekends, is assumed, and the spread was measured at Los Alamos. A scenario with workingHours uses repair.next-business-day.working instead
    working:
      value: {shifted: {by: 8h, distribution: {lognormal: {mean: 3h, sigma: 1.3}}}}
      low: {shifted: {by: 4h, distribution: {lognormal: {mean: 2h, sigma: 1.3}}}}
      high: {shifted: {by: 16h, distribution: {lognormal: {mean: 8h, sigma: 1.3}}}}
      grade: assumed
      source: "counted in working hours: a technician arrives after one working day and then does the repair. The spread was measured at Los Alamos"
    hours: {value: working hours, grade: vendor, source: "HP Proactive Care data sheet, next business day: Monday to Friday from 8:00 to 17:00, except holidays"}
    crews: {value: 1, grade: assumed, source: "one technician per site at a time"}
    price: {value: $400/y, low: $200/y, high: $800/y, per: node, grade: assumed, source: "the usual tier below 4-hour support"}
    prices: {value: own-hardware, grade: assumed, source: "a repair contract applies to your own hardware"}
  spare-on-shelf:
    law:
      value: {lognormal: {mean: 2h, sigma: 1.3}}
      low: {lognormal: {mean: 30min, sigma: 1.3}}
      high: {lognormal: {mean: 24h, sigma: 1.3}}
      grade: assumed
      source: your own staff swap in a spare server kept on site. The mean of 0.5 to 24h is assumed, and the spread was measured at Los Alamos
    hours: {value: working hours, grade: assumed, source: "your own staff work during workingHours"}
    crews: {value: 1, grade: assumed, source: one person on duty}
    price: {value: $2400/y, low: $1600/y, high: $5000/y, per: cluster, grade: assumed, source: "each spare server, depreciated over 5 years"}
    replacesServer: {value: true, grade: assumed, source: "the broken server is repaired off line, and becomes the next spare"}
    backedBy: {value: four-hour, grade: assumed, source: "the usual support contract stays, to repair broken servers at any hour and refill the shelf"}
    maxWait: {value: 12min, kind: choice, grade: assumed, source: "a tenth of the time to swap a server, so that the repair time can ignore an empty shelf"}
    prices: {value: own-hardware, grade: assumed, source: "a repair contract applies to your own hardware"}
  cloud-replace:
    law:
      value: {lognormal: {mean: 5min, sigma: 0.5}}
      low: {lognormal: {mean: 2min, sigma: 0.5}}
      high: {lognormal: {mean: 10min, sigma: 0.5}}
      grade: assumed
      source: a hot spare or a new cloud instance is ready in 2 to 10 minutes
    hours: {value: around the clock, grade: assumed, source: replacement is automatic}
    crews: {value: unlimited, grade: assumed, source: replacement is automatic}
    price: {value: $0/y, per: node, grade: vendor, source: "there is no charge for replacing an instance"}
    replacesServer: {value: true, grade: vendor, source: "a new instance takes the place of the failed one"}
    prices: {value: cloud, grade: vendor, source: "only cloud instances can be replaced this way"}
# Technicians' working hours and spare parts.
workingHours:
  days: {value: 5, grade: assumed, source: Monday to Friday}
  hours: {value: 8h, kind: choice, grade: assumed, source: "a standard working day"}
  holidays: {value: 10, grade: assumed, source: "ten public holidays a year fall on working days"}
spareParts:
  stock: {value: 1, grade: assumed, source: "one spare of each kind in stock"}
  reorder: {value: {lognormal: {mean: 14d, sigma: 0.5}}, low: {lognormal: {mean: 2d, sigma: 0.5}}, high: {lognormal: {mean: 60d, sigma: 0.5}}, grade: assumed, source: "two weeks from order to delivery, or months during a shortage"}
