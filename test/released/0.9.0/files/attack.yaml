title: What limits a recovery?
architecture: single
ransomware: {contain: 1d, rebuildFirstTier: 12h, check: 1h}
recovery: {strategy: pilot-light, people: 2, startRate: 500/h}
needs:
  survive: site
  data: {size: 1TB, link: 1Gbit/s, reduction: 50%, writePeak: 2}
