title: A pair whose unavailability is known
architecture: single
node: {failures: {hardware: {life: {exponential: 99h}, repair: {exponential: 1h}}}}
detection: immediate
takeover: immediate
coverage: 100%
horizon: 5y
expect: [{figure: unavailability, value: 0.01, within: {relative: 0.1}, source: 1 of 100 h}]
