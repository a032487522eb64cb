# A four-hour repair takes a day when technicians work only business hours.
#
# A repair takes four hours of work, and technicians work eight hours a day, five days a week. The server can fail at any time and
# is back after 22 hours on average, because most of the week is nights and weekends. With two servers, both may wait for the same
# Monday.
# Try: workingHours: {days: 7, hours: 12h}, or remove workingHours.
title: How long does a repair of four hours take?
architecture: single
node: {failures: {hardware: {life: {exponential: 1000h}, repair: 4h}}}
detection: immediate
takeover: immediate
coverage: 100%
workingHours: {days: 5, hours: 8h, holidays: 0}
expect:
  - {figure: unavailability, value: 0.0217999, source: "(20 h × 4 + 16 h × 20 + 4 h × 68 + 64 h × 12 + 64 h × 36) / 168 h = 22.286 h in 1022.286 h, by when in the week it fails"}
