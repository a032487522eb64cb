needs:
  downtimeCost: $100/h
  countSiteLoss: false
  constraints:
    repairContracts: [four-hour]
    architectures: [single, backup-and-restore]
    settings: false
