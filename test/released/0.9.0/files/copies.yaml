title: Which copy of the backups is left after the loss of the site?
architecture: single
backup:
  every: 1d
  in: on-site
  reduction: 60%
  copy: {in: off-site, every: 7d, retention: 30d}
  immutable: {in: recovery-place}
recovery: {strategy: pilot-light, place: second-site, replica: vm, space: owned}
needs: {survive: site, data: {size: 1TB}}
objectives:
  rto: {node: 2d, site: 7d}
  rpo: {node: 2d, site: 9d}
