# Third-party services.
external:
  outage: {value: 1h, low: 10min, high: 4h, grade: assumed, source: "providers' postmortems report outages from minutes to several hours. No public data set exists"}
  availability: {value: 99.9%, low: 99.5%, high: 99.99%, grade: assumed, source: "a common level in providers' SLAs", note: "only ranks the questions of hasim check about services that it cannot estimate; no downtime includes it"}
