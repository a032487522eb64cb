# Who repairs a broken server and how soon: the repair contract. law is the time a repair takes from the moment a crew
# takes it on; hours is when they work, where a scenario has workingHours; crews work at once; prices is the price list it goes with;
# price is the contract's own price, without the server, for a server of that list: where a scenario names a dearer server, its
# contract costs as much more, unless it says what that costs (prices: {like: own-hardware, server: $300k, four-hour: $20k/y}).
# No record covers the mean of a contract. The spread (sigma) of repairs that need a person is that of hardware repairs at
# Los Alamos (LA-UR-05-7318, 1995 to 2005): median 65 min, mean 7.6 h, sigma 1.3.
repair:
  four-hour:
    law:
      value: {lognormal: {mean: 6h, sigma: 1.3}}
      low: {lognormal: {mean: 5h, sigma: 1.3}}
      high: {lognormal: {mean: 8h, sigma: 1.3}}
      grade: assumed
      source: 24x7 support with a technician on site in 4 hours; the mean of 5 to 8 h is assumed, the spread measured at Los Alamos
    hours: {value: around the clock, grade: vendor, source: "24x7: 24 hours a day, 7 days a week, holidays included; HP Proactive Care data sheet, 4-hour 24x7"}
    crews: {value: 1, grade: assumed, source: one technician at a site at a time}
    price: {value: $1200/y, low: $600/y, high: $2000/y, per: node, grade: assumed, source: about a tenth of the server's price a year}
    prices: {value: own-hardware, grade: assumed, source: somebody repairs servers that one owns}
  next-business-day:
    law:
      value: {lognormal: {mean: 36h, sigma: 1.3}}
      low: {lognormal: {mean: 24h, sigma: 1.3}}
      high: {lognormal: {mean: 72h, sigma: 1.3}}
      grade: assumed
      source: a mean of 24 to 72 h with weekends is assumed, the spread measured at Los Alamos; with workingHours, which are the calendar itself, working is used instead
    working:
      value: {shifted: {by: 8h, law: {lognormal: {mean: 3h, sigma: 1.3}}}}
      low: {shifted: {by: 4h, law: {lognormal: {mean: 2h, sigma: 1.3}}}}
      high: {shifted: {by: 16h, law: {lognormal: {mean: 8h, sigma: 1.3}}}}
      grade: assumed
      source: "in working hours: a technician after one working day, then the work, with the spread measured at Los Alamos"
    hours: {value: working hours, grade: vendor, source: "Monday to Friday from 8:00 to 17:00 but for holidays; HP Proactive Care data sheet, next business day"}
    crews: {value: 1, grade: assumed, source: one technician at a site at a time}
    price: {value: $400/y, low: $200/y, high: $800/y, per: node, grade: assumed, source: the usual step below 4-hour support}
    prices: {value: own-hardware, grade: assumed, source: somebody repairs servers that one owns}
  spare-on-shelf:
    law:
      value: {lognormal: {mean: 2h, sigma: 1.3}}
      low: {lognormal: {mean: 30min, sigma: 1.3}}
      high: {lognormal: {mean: 24h, sigma: 1.3}}
      grade: assumed
      source: own staff swaps in a spare kept on site; the mean of 0.5 to 24 h is assumed, the spread measured at Los Alamos
    hours: {value: working hours, grade: assumed, source: own staff works when workingHours says so}
    crews: {value: 1, grade: assumed, source: one person on duty}
    price: {value: $2400/y, low: $1600/y, high: $5000/y, per: cluster, grade: assumed, source: one spare server on the shelf written off over 5 years}
    prices: {value: own-hardware, grade: assumed, source: somebody repairs servers that one owns}
  cloud-replace:
    law:
      value: {lognormal: {mean: 5min, sigma: 0.5}}
      low: {lognormal: {mean: 2min, sigma: 0.5}}
      high: {lognormal: {mean: 10min, sigma: 0.5}}
      grade: assumed
      source: a hot spare or a new cloud instance in 2 to 10 minutes
    hours: {value: around the clock, grade: assumed, source: replacement is automatic}
    crews: {value: unlimited, grade: assumed, source: replacement is automatic}
    price: {value: $0/y, per: node, grade: vendor, source: replacing an instance costs nothing by itself}
    prices: {value: cloud, grade: vendor, source: only rented machines can be replaced like this}
# When crews work, and the parts they have.
workingHours:
  days: {value: 5, grade: assumed, source: Monday to Friday}
  hours: {value: 8h, grade: assumed, source: a working day}
  holidays: {value: 10, grade: assumed, source: ten public holidays on working days a year}
spareParts:
  stock: {value: 1, grade: assumed, source: one of each kind on the shelf}
  reorder: {value: {lognormal: {mean: 14d, sigma: 0.5}}, low: {lognormal: {mean: 2d, sigma: 0.5}}, high: {lognormal: {mean: 60d, sigma: 0.5}}, grade: assumed, source: "two weeks from order to delivery; months when parts are scarce"}
