// The library's return types.
export type {
  CapacityPlanResult,
  ComparisonResult,
  ConfigReview,
  ExpectedMetricCheck,
  ImportedSlo,
  ImportResult,
  InventoryCapacityResult,
  OutageHistoryFitResult,
  PlanResult,
  PlatformDrillResult,
  PoolCapacityResult,
  Problem,
  parseRestoresFileResult,
  parseTiersFileResult,
  RecoveryPlanResult,
  RunResult,
  SimulationEventTrace,
  StackComparisonResult,
  StackPlanResult,
  StackResult,
  SweepResult,
};

interface PoolCapacityResult {
  readonly formatVersion: string;
  readonly scenario: string;
  readonly currency: string;
  readonly targets: number;
  readonly pools: readonly {
    readonly name: string;
    readonly understood: string;
    readonly minimumHosts: number;
    readonly currentHosts: null | number;
    readonly recommendation: {
      readonly hosts: number;
      readonly spares: number;
      readonly basis: string;
      readonly cheaperHosts?: undefined | number;
    };
    readonly hostFailuresPerYear: number;
    readonly meanRestart: number;
    readonly tiers: readonly { readonly priority: number; readonly services: readonly string[] }[];
    readonly sizes: readonly {
      readonly hosts: number;
      readonly utilization: { readonly cores: null | number; readonly memory: null | number };
      readonly toleratedFailures: number;
      readonly firstToWait: readonly string[];
      readonly sitesNotTolerated: readonly string[];
      readonly spares: number;
      readonly downtimePerYear: number;
      readonly services: { readonly [key: string]: { readonly downtimePerYear: number } };
      readonly maintenanceDowntimePerYear: number;
      readonly missed: readonly { readonly service: null | string; readonly objective: string }[];
      readonly cost: { readonly hosts: number; readonly downtime: null | number; readonly total: number };
    }[];
    readonly purchase: {
      readonly model: string;
      readonly hosts: number;
      readonly minimumHosts: number;
      readonly ownedHosts: number;
      readonly basis: string;
      readonly limit: null | string;
      readonly utilization: { readonly [key: string]: number };
      readonly currency: string;
      readonly growth: number;
      readonly horizon: number;
      readonly delivery: number;
      readonly orderEvery: number;
      readonly orders: readonly {
        readonly after: number;
        readonly date: null | string;
        readonly arrivesAfter: number;
        readonly hosts: number;
        readonly totalHosts: number;
        readonly cost: number;
      }[];
      readonly totalCost: number;
      readonly sizes: readonly {
        readonly spares: number;
        readonly hosts: number;
        readonly price: number;
        readonly costPerYear: number;
        readonly downtimePerYear: number;
        readonly hostDowntimePerYear: number;
        readonly maintenanceDowntimePerYear: number;
        readonly downtimeCostPerYear: null | number;
        readonly meetsTarget: null | boolean;
        readonly paysAbovePerMinute: null | number;
      }[];
      readonly quotes: readonly {
        readonly name: string;
        readonly hosts: number;
        readonly limit: null | string;
        readonly hostsNow: number;
        readonly hardware: number;
        readonly licensesPerYear: number;
        readonly totalCost: number;
        readonly downtimePerYear: number;
        readonly downtimeCostPerYear: null | number;
        readonly vendor?: undefined | string;
        readonly isRented?: undefined | boolean;
        readonly isLimitedByPods?: undefined | boolean;
      }[];
      readonly otherGrowth: readonly {
        readonly growth: number;
        readonly hostsNow: number;
        readonly nextOrderAfter: null | number;
        readonly finalHosts: number;
        readonly totalCost: number;
      }[];
      readonly demandUnit: string;
      readonly series: readonly {
        readonly after: number;
        readonly date: null | string;
        readonly demand: number;
        readonly usable: number;
        readonly hosts: number;
      }[];
      readonly billOfMaterials: readonly {
        readonly after: number;
        readonly date: null | string;
        readonly item: string;
        readonly kind: string;
        readonly quantity: number;
        readonly unitPrice: number;
        readonly years: null | number;
        readonly cost: number;
      }[];
      readonly vendor?: undefined | string;
      readonly isRented?: undefined | boolean;
      readonly host?:
        | undefined
        | {
            readonly cores: number;
            readonly memoryBytes: number;
            readonly gpus: number;
            readonly storageBytes: number;
          };
      readonly hostsForGrowth?: undefined | number;
      readonly hostsToRebuild?: undefined | number;
      readonly needs?:
        | undefined
        | readonly {
            readonly resource: string;
            readonly unit: string;
            readonly demand: number;
            readonly size: number;
            readonly usableShare: number;
            readonly overcommit: number;
            readonly maxUtilization: number;
            readonly hosts: number;
          }[];
      readonly spares?: undefined | number;
      readonly isLimitedByPods?: undefined | boolean;
      readonly zoneLossUtilization?: undefined | { readonly [key: string]: number };
      readonly designs?:
        | undefined
        | readonly {
            readonly kind: string;
            readonly product: null | string;
            readonly model: string;
            readonly hosts: number;
            readonly zones: number;
            readonly hasWitness: boolean;
            readonly arrays: number;
            readonly arrayPrice: null | number;
            readonly price: number;
            readonly totalCost: number;
            readonly afterDiskFailure: string;
            readonly workloadsPerHost: number;
            readonly failureTable: readonly {
              readonly cause: string;
              readonly class: string;
              readonly perYear: null | number;
              readonly share: number;
              readonly recoveryTime: null | number;
              readonly dataLoss: null | number;
              readonly verdict: null | string;
              readonly subject?: undefined | string;
              readonly unknown?: undefined | readonly string[];
              readonly rto?: undefined | { readonly target: number; readonly verdict: string };
              readonly rpo?: undefined | { readonly target: number; readonly verdict: string };
              readonly wouldMiss?: undefined | readonly string[];
            }[];
            readonly verdict: null | string;
            readonly isEligible: boolean;
            readonly withoutRebuild?: undefined | { readonly hosts: number; readonly price: number };
          }[];
      readonly arrayBreakEven?: undefined | { readonly price: number; readonly array: number; readonly rival: number };
      readonly isHostAssumed?: undefined | boolean;
      readonly leavesOut?: undefined | readonly string[];
    };
  }[];
  readonly assessment: {
    readonly scope: string;
    readonly environment: string;
    readonly downtimePerYear: {
      readonly cluster: number;
      readonly infrastructure: number;
      readonly production: number;
    };
    readonly intervals: {
      readonly cluster: { readonly low: number; readonly high: number };
      readonly infrastructure: { readonly low: number; readonly high: number };
      readonly production: { readonly low: number; readonly high: number };
    };
    readonly causes: readonly { readonly cause: string; readonly scope: string; readonly downtimePerYear: number }[];
    readonly annualCost: number;
    readonly infrastructureCost: number;
    readonly currency: string;
    readonly targets: readonly {
      readonly name: string;
      readonly asked: string;
      readonly got: string;
      readonly verdict: string;
      readonly verdicts: { readonly cluster: string; readonly infrastructure: string; readonly production: string };
      readonly limit?: undefined | string;
      readonly share?: undefined | string;
      readonly lostPlace?: undefined | string;
      readonly service?: undefined | string;
      readonly clusterOnlyIn?: undefined | readonly string[];
    }[];
  };
  readonly warnings: readonly {
    readonly code: string;
    readonly text: string;
    readonly parts?:
      | undefined
      | readonly (
          | string
          | {
              readonly kind: string;
              readonly name: string;
              readonly value?: undefined | string;
              readonly verb?: undefined | string;
            }
          | {
              readonly kind: string;
              readonly role: string;
              readonly header: string;
              readonly unit?: undefined | string;
            }
          | { readonly kind: string; readonly text: string; readonly otherwise: string }
          | {
              readonly kind: string;
              readonly parts: readonly (
                | string
                | {
                    readonly kind: string;
                    readonly name: string;
                    readonly value?: undefined | string;
                    readonly verb?: undefined | string;
                  }
                | {
                    readonly kind: string;
                    readonly role: string;
                    readonly header: string;
                    readonly unit?: undefined | string;
                  }
                | { readonly kind: string; readonly text: string; readonly otherwise: string }
              )[];
            }
        )[];
    readonly field?: undefined | string;
  }[];
  readonly notes: readonly string[];
  readonly assumptions: readonly {
    readonly what: string;
    readonly value: string;
    readonly grade: string;
    readonly source: string;
    readonly services: readonly string[];
    readonly kind?: undefined | string;
    readonly derived?: undefined | boolean;
  }[];
  readonly budget?:
    | undefined
    | {
        readonly limits: string;
        readonly amount: number;
        readonly currency: string;
        readonly cost: number;
        readonly unpriced: readonly string[];
        readonly verdict: string;
      };
  readonly columns?:
    | undefined
    | readonly {
        readonly file: string;
        readonly sheet: null | string;
        readonly column: string;
        readonly header: string;
        readonly role: null | string;
        readonly unit: null | string;
      }[];
  readonly purchase?:
    | undefined
    | {
        readonly model: string;
        readonly hosts: number;
        readonly minimumHosts: number;
        readonly ownedHosts: number;
        readonly basis: string;
        readonly limit: null | string;
        readonly utilization: { readonly [key: string]: number };
        readonly currency: string;
        readonly growth: number;
        readonly horizon: number;
        readonly delivery: number;
        readonly orderEvery: number;
        readonly orders: readonly {
          readonly after: number;
          readonly date: null | string;
          readonly arrivesAfter: number;
          readonly hosts: number;
          readonly totalHosts: number;
          readonly cost: number;
        }[];
        readonly totalCost: number;
        readonly sizes: readonly {
          readonly spares: number;
          readonly hosts: number;
          readonly price: number;
          readonly costPerYear: number;
          readonly downtimePerYear: number;
          readonly hostDowntimePerYear: number;
          readonly maintenanceDowntimePerYear: number;
          readonly downtimeCostPerYear: null | number;
          readonly meetsTarget: null | boolean;
          readonly paysAbovePerMinute: null | number;
        }[];
        readonly quotes: readonly {
          readonly name: string;
          readonly hosts: number;
          readonly limit: null | string;
          readonly hostsNow: number;
          readonly hardware: number;
          readonly licensesPerYear: number;
          readonly totalCost: number;
          readonly downtimePerYear: number;
          readonly downtimeCostPerYear: null | number;
          readonly vendor?: undefined | string;
          readonly isRented?: undefined | boolean;
          readonly isLimitedByPods?: undefined | boolean;
        }[];
        readonly otherGrowth: readonly {
          readonly growth: number;
          readonly hostsNow: number;
          readonly nextOrderAfter: null | number;
          readonly finalHosts: number;
          readonly totalCost: number;
        }[];
        readonly demandUnit: string;
        readonly series: readonly {
          readonly after: number;
          readonly date: null | string;
          readonly demand: number;
          readonly usable: number;
          readonly hosts: number;
        }[];
        readonly billOfMaterials: readonly {
          readonly after: number;
          readonly date: null | string;
          readonly item: string;
          readonly kind: string;
          readonly quantity: number;
          readonly unitPrice: number;
          readonly years: null | number;
          readonly cost: number;
        }[];
        readonly vendor?: undefined | string;
        readonly isRented?: undefined | boolean;
        readonly host?:
          | undefined
          | {
              readonly cores: number;
              readonly memoryBytes: number;
              readonly gpus: number;
              readonly storageBytes: number;
            };
        readonly hostsForGrowth?: undefined | number;
        readonly hostsToRebuild?: undefined | number;
        readonly needs?:
          | undefined
          | readonly {
              readonly resource: string;
              readonly unit: string;
              readonly demand: number;
              readonly size: number;
              readonly usableShare: number;
              readonly overcommit: number;
              readonly maxUtilization: number;
              readonly hosts: number;
            }[];
        readonly spares?: undefined | number;
        readonly isLimitedByPods?: undefined | boolean;
        readonly zoneLossUtilization?: undefined | { readonly [key: string]: number };
        readonly designs?:
          | undefined
          | readonly {
              readonly kind: string;
              readonly product: null | string;
              readonly model: string;
              readonly hosts: number;
              readonly zones: number;
              readonly hasWitness: boolean;
              readonly arrays: number;
              readonly arrayPrice: null | number;
              readonly price: number;
              readonly totalCost: number;
              readonly afterDiskFailure: string;
              readonly workloadsPerHost: number;
              readonly failureTable: readonly {
                readonly cause: string;
                readonly class: string;
                readonly perYear: null | number;
                readonly share: number;
                readonly recoveryTime: null | number;
                readonly dataLoss: null | number;
                readonly verdict: null | string;
                readonly subject?: undefined | string;
                readonly unknown?: undefined | readonly string[];
                readonly rto?: undefined | { readonly target: number; readonly verdict: string };
                readonly rpo?: undefined | { readonly target: number; readonly verdict: string };
                readonly wouldMiss?: undefined | readonly string[];
              }[];
              readonly verdict: null | string;
              readonly isEligible: boolean;
              readonly withoutRebuild?: undefined | { readonly hosts: number; readonly price: number };
            }[];
        readonly arrayBreakEven?:
          | undefined
          | { readonly price: number; readonly array: number; readonly rival: number };
        readonly isHostAssumed?: undefined | boolean;
        readonly leavesOut?: undefined | readonly string[];
      };
  readonly outOfReach?:
    | undefined
    | { readonly cause: string; readonly downtimePerYear: number; readonly hostsInZones: null | number };
  readonly defaultCounts?: undefined | { readonly quantities: number; readonly estimates: number };
}

interface CapacityPlanResult {
  readonly formatVersion: string;
  readonly scenario: string;
  readonly architecture: string;
  readonly spread: string;
  readonly availability: number;
  readonly unavailability: ConfidenceInterval;
  readonly assessment: {
    readonly scope: string;
    readonly environment: string;
    readonly downtimePerYear: {
      readonly cluster: number;
      readonly infrastructure: number;
      readonly production: number;
    };
    readonly intervals: {
      readonly cluster: { readonly low: number; readonly high: number };
      readonly infrastructure: { readonly low: number; readonly high: number };
      readonly production: { readonly low: number; readonly high: number };
    };
    readonly causes: readonly { readonly cause: string; readonly scope: string; readonly downtimePerYear: number }[];
    readonly annualCost: number;
    readonly infrastructureCost: number;
    readonly currency: string;
    readonly targets: readonly {
      readonly name: string;
      readonly asked: string;
      readonly got: string;
      readonly verdict: string;
      readonly verdicts: { readonly cluster: string; readonly infrastructure: string; readonly production: string };
      readonly limit?: undefined | string;
      readonly share?: undefined | string;
      readonly lostPlace?: undefined | string;
      readonly service?: undefined | string;
      readonly clusterOnlyIn?: undefined | readonly string[];
    }[];
  };
  readonly horizon: number;
  readonly growth: number;
  readonly currency: string;
  readonly steps: readonly {
    readonly after: number;
    readonly date: null | string;
    readonly demand: number;
    readonly need: number;
    readonly nodes: number;
    readonly closedForm: number;
    readonly withoutZone: null | number;
    readonly minimumNodes?: undefined | number;
  }[];
  readonly zoneLoss: null | {
    readonly zones: number;
    readonly lossesPerYear: { readonly value: number; readonly low: number; readonly high: number };
    readonly launches: number;
    readonly shortPerYear: {
      readonly launched: { readonly value: number; readonly low: number; readonly high: number };
      readonly refused: { readonly value: number; readonly low: number; readonly high: number };
    };
    readonly extraNodes: number;
    readonly extraCost: number;
  };
  readonly notes: readonly string[];
  readonly assumptions: readonly {
    readonly what: string;
    readonly value: string;
    readonly grade: string;
    readonly source: string;
    readonly kind?: undefined | string;
    readonly derived?: undefined | boolean;
  }[];
  readonly solver?: undefined | string;
  readonly nodesWithoutSpare?: undefined | number;
  readonly outOfReach?: undefined | { readonly nodesInZones: null | number; readonly phase?: undefined | string };
  readonly capacityPerNode?: undefined | number;
  readonly minimumServed?: undefined | number;
  readonly headroom?: undefined | { readonly maxUtilization: number; readonly setBy: string };
  readonly purchase?:
    | undefined
    | {
        readonly model: string;
        readonly hosts: number;
        readonly minimumHosts: number;
        readonly ownedHosts: number;
        readonly basis: string;
        readonly limit: null | string;
        readonly utilization: { readonly [key: string]: number };
        readonly currency: string;
        readonly growth: number;
        readonly horizon: number;
        readonly delivery: number;
        readonly orderEvery: number;
        readonly orders: readonly {
          readonly after: number;
          readonly date: null | string;
          readonly arrivesAfter: number;
          readonly hosts: number;
          readonly totalHosts: number;
          readonly cost: number;
        }[];
        readonly totalCost: number;
        readonly sizes: readonly {
          readonly spares: number;
          readonly hosts: number;
          readonly price: number;
          readonly costPerYear: number;
          readonly downtimePerYear: number;
          readonly hostDowntimePerYear: number;
          readonly maintenanceDowntimePerYear: number;
          readonly downtimeCostPerYear: null | number;
          readonly meetsTarget: null | boolean;
          readonly paysAbovePerMinute: null | number;
        }[];
        readonly quotes: readonly {
          readonly name: string;
          readonly hosts: number;
          readonly limit: null | string;
          readonly hostsNow: number;
          readonly hardware: number;
          readonly licensesPerYear: number;
          readonly totalCost: number;
          readonly downtimePerYear: number;
          readonly downtimeCostPerYear: null | number;
          readonly vendor?: undefined | string;
          readonly isRented?: undefined | boolean;
          readonly isLimitedByPods?: undefined | boolean;
        }[];
        readonly otherGrowth: readonly {
          readonly growth: number;
          readonly hostsNow: number;
          readonly nextOrderAfter: null | number;
          readonly finalHosts: number;
          readonly totalCost: number;
        }[];
        readonly demandUnit: string;
        readonly series: readonly {
          readonly after: number;
          readonly date: null | string;
          readonly demand: number;
          readonly usable: number;
          readonly hosts: number;
        }[];
        readonly billOfMaterials: readonly {
          readonly after: number;
          readonly date: null | string;
          readonly item: string;
          readonly kind: string;
          readonly quantity: number;
          readonly unitPrice: number;
          readonly years: null | number;
          readonly cost: number;
        }[];
        readonly vendor?: undefined | string;
        readonly isRented?: undefined | boolean;
        readonly host?:
          | undefined
          | {
              readonly cores: number;
              readonly memoryBytes: number;
              readonly gpus: number;
              readonly storageBytes: number;
            };
        readonly hostsForGrowth?: undefined | number;
        readonly hostsToRebuild?: undefined | number;
        readonly needs?:
          | undefined
          | readonly {
              readonly resource: string;
              readonly unit: string;
              readonly demand: number;
              readonly size: number;
              readonly usableShare: number;
              readonly overcommit: number;
              readonly maxUtilization: number;
              readonly hosts: number;
            }[];
        readonly spares?: undefined | number;
        readonly isLimitedByPods?: undefined | boolean;
        readonly zoneLossUtilization?: undefined | { readonly [key: string]: number };
        readonly designs?:
          | undefined
          | readonly {
              readonly kind: string;
              readonly product: null | string;
              readonly model: string;
              readonly hosts: number;
              readonly zones: number;
              readonly hasWitness: boolean;
              readonly arrays: number;
              readonly arrayPrice: null | number;
              readonly price: number;
              readonly totalCost: number;
              readonly afterDiskFailure: string;
              readonly workloadsPerHost: number;
              readonly failureTable: readonly {
                readonly cause: string;
                readonly class: string;
                readonly perYear: null | number;
                readonly share: number;
                readonly recoveryTime: null | number;
                readonly dataLoss: null | number;
                readonly verdict: null | string;
                readonly subject?: undefined | string;
                readonly unknown?: undefined | readonly string[];
                readonly rto?: undefined | { readonly target: number; readonly verdict: string };
                readonly rpo?: undefined | { readonly target: number; readonly verdict: string };
                readonly wouldMiss?: undefined | readonly string[];
              }[];
              readonly verdict: null | string;
              readonly isEligible: boolean;
              readonly withoutRebuild?: undefined | { readonly hosts: number; readonly price: number };
            }[];
        readonly arrayBreakEven?:
          | undefined
          | { readonly price: number; readonly array: number; readonly rival: number };
        readonly isHostAssumed?: undefined | boolean;
        readonly leavesOut?: undefined | readonly string[];
      };
  readonly budget?:
    | undefined
    | {
        readonly limits: string;
        readonly amount: number;
        readonly currency: string;
        readonly cost: number;
        readonly unpriced: readonly string[];
        readonly verdict: string;
      };
  readonly columns?:
    | undefined
    | readonly {
        readonly file: string;
        readonly sheet: null | string;
        readonly column: string;
        readonly header: string;
        readonly role: null | string;
        readonly unit: null | string;
      }[];
  readonly warnings?:
    | undefined
    | readonly {
        readonly code: string;
        readonly text: string;
        readonly parts?:
          | undefined
          | readonly (
              | string
              | {
                  readonly kind: string;
                  readonly name: string;
                  readonly value?: undefined | string;
                  readonly verb?: undefined | string;
                }
              | {
                  readonly kind: string;
                  readonly role: string;
                  readonly header: string;
                  readonly unit?: undefined | string;
                }
              | { readonly kind: string; readonly text: string; readonly otherwise: string }
              | {
                  readonly kind: string;
                  readonly parts: readonly (
                    | string
                    | {
                        readonly kind: string;
                        readonly name: string;
                        readonly value?: undefined | string;
                        readonly verb?: undefined | string;
                      }
                    | {
                        readonly kind: string;
                        readonly role: string;
                        readonly header: string;
                        readonly unit?: undefined | string;
                      }
                    | { readonly kind: string; readonly text: string; readonly otherwise: string }
                  )[];
                }
            )[];
        readonly field?: undefined | string;
      }[];
  readonly messages?:
    | undefined
    | readonly {
        readonly text: string;
        readonly parts?:
          | undefined
          | readonly (
              | string
              | {
                  readonly kind: string;
                  readonly name: string;
                  readonly value?: undefined | string;
                  readonly verb?: undefined | string;
                }
              | {
                  readonly kind: string;
                  readonly role: string;
                  readonly header: string;
                  readonly unit?: undefined | string;
                }
              | { readonly kind: string; readonly text: string; readonly otherwise: string }
              | {
                  readonly kind: string;
                  readonly parts: readonly (
                    | string
                    | {
                        readonly kind: string;
                        readonly name: string;
                        readonly value?: undefined | string;
                        readonly verb?: undefined | string;
                      }
                    | {
                        readonly kind: string;
                        readonly role: string;
                        readonly header: string;
                        readonly unit?: undefined | string;
                      }
                    | { readonly kind: string; readonly text: string; readonly otherwise: string }
                  )[];
                }
            )[];
      }[];
  readonly defaultCounts?: undefined | { readonly quantities: number; readonly estimates: number };
}

interface ConfidenceInterval {
  readonly mean: null | number;
  readonly low: number;
  readonly high: number;
  readonly level: number;
}

interface InventoryCapacityResult {
  readonly formatVersion: string;
  readonly scenario: string;
  readonly read: readonly string[];
  readonly clusters: readonly {
    readonly name: string;
    readonly workloads: {
      readonly count: number;
      readonly cores: number;
      readonly memoryBytes: number;
      readonly gpus: number;
      readonly storageBytes: number;
    };
    readonly hosts: {
      readonly count: number;
      readonly cores: number;
      readonly memoryBytes: number;
      readonly gpus: number;
      readonly storageBytes: number;
    };
    readonly licenses: null | number;
    readonly today: null | {
      readonly hasSpare: boolean;
      readonly hostsNeeded: null | number;
      readonly limit: null | string;
      readonly utilization: { readonly [key: string]: number };
      readonly lastsFor: null | number;
      readonly lastsUntil: null | string;
      readonly roomToGrow: null | number;
      readonly isLimitedByPods?: undefined | boolean;
      readonly canRebuild?: undefined | boolean;
      readonly density?:
        | undefined
        | {
            readonly vcpusPerCore: number;
            readonly hosts: number;
            readonly assumed: number;
            readonly afterMargins: number;
            readonly assumedHosts: number;
          };
    };
    readonly room?:
      | undefined
      | {
          readonly vcpus: number;
          readonly memoryBytes: number;
          readonly gpus: number;
          readonly storage?:
            | undefined
            | {
                readonly bytes: number;
                readonly bytesWithAllHosts: number;
                readonly bytesBeforeReserves: number;
                readonly canRebuild: boolean;
              };
        };
    readonly purchase?:
      | undefined
      | {
          readonly model: string;
          readonly hosts: number;
          readonly minimumHosts: number;
          readonly ownedHosts: number;
          readonly basis: string;
          readonly limit: null | string;
          readonly utilization: { readonly [key: string]: number };
          readonly currency: string;
          readonly growth: number;
          readonly horizon: number;
          readonly delivery: number;
          readonly orderEvery: number;
          readonly orders: readonly {
            readonly after: number;
            readonly date: null | string;
            readonly arrivesAfter: number;
            readonly hosts: number;
            readonly totalHosts: number;
            readonly cost: number;
          }[];
          readonly totalCost: number;
          readonly sizes: readonly {
            readonly spares: number;
            readonly hosts: number;
            readonly price: number;
            readonly costPerYear: number;
            readonly downtimePerYear: number;
            readonly hostDowntimePerYear: number;
            readonly maintenanceDowntimePerYear: number;
            readonly downtimeCostPerYear: null | number;
            readonly meetsTarget: null | boolean;
            readonly paysAbovePerMinute: null | number;
          }[];
          readonly quotes: readonly {
            readonly name: string;
            readonly hosts: number;
            readonly limit: null | string;
            readonly hostsNow: number;
            readonly hardware: number;
            readonly licensesPerYear: number;
            readonly totalCost: number;
            readonly downtimePerYear: number;
            readonly downtimeCostPerYear: null | number;
            readonly vendor?: undefined | string;
            readonly isRented?: undefined | boolean;
            readonly isLimitedByPods?: undefined | boolean;
          }[];
          readonly otherGrowth: readonly {
            readonly growth: number;
            readonly hostsNow: number;
            readonly nextOrderAfter: null | number;
            readonly finalHosts: number;
            readonly totalCost: number;
          }[];
          readonly demandUnit: string;
          readonly series: readonly {
            readonly after: number;
            readonly date: null | string;
            readonly demand: number;
            readonly usable: number;
            readonly hosts: number;
          }[];
          readonly billOfMaterials: readonly {
            readonly after: number;
            readonly date: null | string;
            readonly item: string;
            readonly kind: string;
            readonly quantity: number;
            readonly unitPrice: number;
            readonly years: null | number;
            readonly cost: number;
          }[];
          readonly vendor?: undefined | string;
          readonly isRented?: undefined | boolean;
          readonly host?:
            | undefined
            | {
                readonly cores: number;
                readonly memoryBytes: number;
                readonly gpus: number;
                readonly storageBytes: number;
              };
          readonly hostsForGrowth?: undefined | number;
          readonly hostsToRebuild?: undefined | number;
          readonly needs?:
            | undefined
            | readonly {
                readonly resource: string;
                readonly unit: string;
                readonly demand: number;
                readonly size: number;
                readonly usableShare: number;
                readonly overcommit: number;
                readonly maxUtilization: number;
                readonly hosts: number;
              }[];
          readonly spares?: undefined | number;
          readonly isLimitedByPods?: undefined | boolean;
          readonly zoneLossUtilization?: undefined | { readonly [key: string]: number };
          readonly designs?:
            | undefined
            | readonly {
                readonly kind: string;
                readonly product: null | string;
                readonly model: string;
                readonly hosts: number;
                readonly zones: number;
                readonly hasWitness: boolean;
                readonly arrays: number;
                readonly arrayPrice: null | number;
                readonly price: number;
                readonly totalCost: number;
                readonly afterDiskFailure: string;
                readonly workloadsPerHost: number;
                readonly failureTable: readonly {
                  readonly cause: string;
                  readonly class: string;
                  readonly perYear: null | number;
                  readonly share: number;
                  readonly recoveryTime: null | number;
                  readonly dataLoss: null | number;
                  readonly verdict: null | string;
                  readonly subject?: undefined | string;
                  readonly unknown?: undefined | readonly string[];
                  readonly rto?: undefined | { readonly target: number; readonly verdict: string };
                  readonly rpo?: undefined | { readonly target: number; readonly verdict: string };
                  readonly wouldMiss?: undefined | readonly string[];
                }[];
                readonly verdict: null | string;
                readonly isEligible: boolean;
                readonly withoutRebuild?: undefined | { readonly hosts: number; readonly price: number };
              }[];
          readonly arrayBreakEven?:
            | undefined
            | { readonly price: number; readonly array: number; readonly rival: number };
          readonly isHostAssumed?: undefined | boolean;
          readonly leavesOut?: undefined | readonly string[];
        };
  }[];
  readonly rules: readonly string[];
  readonly notes: readonly string[];
  readonly assumptions: readonly {
    readonly what: string;
    readonly value: string;
    readonly grade: string;
    readonly source: string;
    readonly kind?: undefined | string;
    readonly derived?: undefined | boolean;
  }[];
  readonly budget?:
    | undefined
    | {
        readonly limits: string;
        readonly amount: number;
        readonly currency: string;
        readonly cost: number;
        readonly unpriced: readonly string[];
        readonly verdict: string;
      };
  readonly columns?:
    | undefined
    | readonly {
        readonly file: string;
        readonly sheet: null | string;
        readonly column: string;
        readonly header: string;
        readonly role: null | string;
        readonly unit: null | string;
      }[];
  readonly density?:
    | undefined
    | {
        readonly vcpusPerCore: number;
        readonly hosts: number;
        readonly assumed: number;
        readonly afterMargins: number;
        readonly assumedHosts: number;
      };
  readonly purchase?:
    | undefined
    | {
        readonly model: string;
        readonly hosts: number;
        readonly minimumHosts: number;
        readonly ownedHosts: number;
        readonly basis: string;
        readonly limit: null | string;
        readonly utilization: { readonly [key: string]: number };
        readonly currency: string;
        readonly growth: number;
        readonly horizon: number;
        readonly delivery: number;
        readonly orderEvery: number;
        readonly orders: readonly {
          readonly after: number;
          readonly date: null | string;
          readonly arrivesAfter: number;
          readonly hosts: number;
          readonly totalHosts: number;
          readonly cost: number;
        }[];
        readonly totalCost: number;
        readonly sizes: readonly {
          readonly spares: number;
          readonly hosts: number;
          readonly price: number;
          readonly costPerYear: number;
          readonly downtimePerYear: number;
          readonly hostDowntimePerYear: number;
          readonly maintenanceDowntimePerYear: number;
          readonly downtimeCostPerYear: null | number;
          readonly meetsTarget: null | boolean;
          readonly paysAbovePerMinute: null | number;
        }[];
        readonly quotes: readonly {
          readonly name: string;
          readonly hosts: number;
          readonly limit: null | string;
          readonly hostsNow: number;
          readonly hardware: number;
          readonly licensesPerYear: number;
          readonly totalCost: number;
          readonly downtimePerYear: number;
          readonly downtimeCostPerYear: null | number;
          readonly vendor?: undefined | string;
          readonly isRented?: undefined | boolean;
          readonly isLimitedByPods?: undefined | boolean;
        }[];
        readonly otherGrowth: readonly {
          readonly growth: number;
          readonly hostsNow: number;
          readonly nextOrderAfter: null | number;
          readonly finalHosts: number;
          readonly totalCost: number;
        }[];
        readonly demandUnit: string;
        readonly series: readonly {
          readonly after: number;
          readonly date: null | string;
          readonly demand: number;
          readonly usable: number;
          readonly hosts: number;
        }[];
        readonly billOfMaterials: readonly {
          readonly after: number;
          readonly date: null | string;
          readonly item: string;
          readonly kind: string;
          readonly quantity: number;
          readonly unitPrice: number;
          readonly years: null | number;
          readonly cost: number;
        }[];
        readonly vendor?: undefined | string;
        readonly isRented?: undefined | boolean;
        readonly host?:
          | undefined
          | {
              readonly cores: number;
              readonly memoryBytes: number;
              readonly gpus: number;
              readonly storageBytes: number;
            };
        readonly hostsForGrowth?: undefined | number;
        readonly hostsToRebuild?: undefined | number;
        readonly needs?:
          | undefined
          | readonly {
              readonly resource: string;
              readonly unit: string;
              readonly demand: number;
              readonly size: number;
              readonly usableShare: number;
              readonly overcommit: number;
              readonly maxUtilization: number;
              readonly hosts: number;
            }[];
        readonly spares?: undefined | number;
        readonly isLimitedByPods?: undefined | boolean;
        readonly zoneLossUtilization?: undefined | { readonly [key: string]: number };
        readonly designs?:
          | undefined
          | readonly {
              readonly kind: string;
              readonly product: null | string;
              readonly model: string;
              readonly hosts: number;
              readonly zones: number;
              readonly hasWitness: boolean;
              readonly arrays: number;
              readonly arrayPrice: null | number;
              readonly price: number;
              readonly totalCost: number;
              readonly afterDiskFailure: string;
              readonly workloadsPerHost: number;
              readonly failureTable: readonly {
                readonly cause: string;
                readonly class: string;
                readonly perYear: null | number;
                readonly share: number;
                readonly recoveryTime: null | number;
                readonly dataLoss: null | number;
                readonly verdict: null | string;
                readonly subject?: undefined | string;
                readonly unknown?: undefined | readonly string[];
                readonly rto?: undefined | { readonly target: number; readonly verdict: string };
                readonly rpo?: undefined | { readonly target: number; readonly verdict: string };
                readonly wouldMiss?: undefined | readonly string[];
              }[];
              readonly verdict: null | string;
              readonly isEligible: boolean;
              readonly withoutRebuild?: undefined | { readonly hosts: number; readonly price: number };
            }[];
        readonly arrayBreakEven?:
          | undefined
          | { readonly price: number; readonly array: number; readonly rival: number };
        readonly isHostAssumed?: undefined | boolean;
        readonly leavesOut?: undefined | readonly string[];
      };
  readonly assessment?:
    | undefined
    | {
        readonly scope: string;
        readonly environment: string;
        readonly downtimePerYear: {
          readonly cluster: number;
          readonly infrastructure: number;
          readonly production: number;
        };
        readonly intervals: {
          readonly cluster: { readonly low: number; readonly high: number };
          readonly infrastructure: { readonly low: number; readonly high: number };
          readonly production: { readonly low: number; readonly high: number };
        };
        readonly causes: readonly {
          readonly cause: string;
          readonly scope: string;
          readonly downtimePerYear: number;
        }[];
        readonly annualCost: number;
        readonly infrastructureCost: number;
        readonly currency: string;
        readonly targets: readonly {
          readonly name: string;
          readonly asked: string;
          readonly got: string;
          readonly verdict: string;
          readonly verdicts: { readonly cluster: string; readonly infrastructure: string; readonly production: string };
          readonly limit?: undefined | string;
          readonly share?: undefined | string;
          readonly lostPlace?: undefined | string;
          readonly service?: undefined | string;
          readonly clusterOnlyIn?: undefined | readonly string[];
        }[];
      };
  readonly outOfReach?:
    | undefined
    | { readonly cause: string; readonly downtimePerYear: number; readonly hostsInZones: null | number };
  readonly failureTable?:
    | undefined
    | readonly {
        readonly cause: string;
        readonly class: string;
        readonly perYear: null | number;
        readonly share: number;
        readonly recoveryTime: null | number;
        readonly dataLoss: null | number;
        readonly verdict: null | string;
        readonly subject?: undefined | string;
        readonly unknown?: undefined | readonly string[];
        readonly rto?: undefined | { readonly target: number; readonly verdict: string };
        readonly rpo?: undefined | { readonly target: number; readonly verdict: string };
        readonly wouldMiss?: undefined | readonly string[];
      }[];
  readonly total?:
    | undefined
    | {
        readonly now: number;
        readonly perYear: number;
        readonly verdict: string;
        readonly currency: string;
        readonly bill: readonly {
          readonly now: number;
          readonly perYear: number;
          readonly for: string;
          readonly item: string;
          readonly quantity: number;
        }[];
        readonly leavesOut: readonly string[];
        readonly budget?:
          | undefined
          | {
              readonly limits: string;
              readonly amount: number;
              readonly currency: string;
              readonly cost: number;
              readonly unpriced: readonly string[];
              readonly verdict: string;
            };
      };
  readonly warnings?:
    | undefined
    | readonly {
        readonly code: string;
        readonly text: string;
        readonly parts?:
          | undefined
          | readonly (
              | string
              | {
                  readonly kind: string;
                  readonly name: string;
                  readonly value?: undefined | string;
                  readonly verb?: undefined | string;
                }
              | {
                  readonly kind: string;
                  readonly role: string;
                  readonly header: string;
                  readonly unit?: undefined | string;
                }
              | { readonly kind: string; readonly text: string; readonly otherwise: string }
              | {
                  readonly kind: string;
                  readonly parts: readonly (
                    | string
                    | {
                        readonly kind: string;
                        readonly name: string;
                        readonly value?: undefined | string;
                        readonly verb?: undefined | string;
                      }
                    | {
                        readonly kind: string;
                        readonly role: string;
                        readonly header: string;
                        readonly unit?: undefined | string;
                      }
                    | { readonly kind: string; readonly text: string; readonly otherwise: string }
                  )[];
                }
            )[];
        readonly field?: undefined | string;
      }[];
  readonly messages?:
    | undefined
    | readonly {
        readonly text: string;
        readonly parts?:
          | undefined
          | readonly (
              | string
              | {
                  readonly kind: string;
                  readonly name: string;
                  readonly value?: undefined | string;
                  readonly verb?: undefined | string;
                }
              | {
                  readonly kind: string;
                  readonly role: string;
                  readonly header: string;
                  readonly unit?: undefined | string;
                }
              | { readonly kind: string; readonly text: string; readonly otherwise: string }
              | {
                  readonly kind: string;
                  readonly parts: readonly (
                    | string
                    | {
                        readonly kind: string;
                        readonly name: string;
                        readonly value?: undefined | string;
                        readonly verb?: undefined | string;
                      }
                    | {
                        readonly kind: string;
                        readonly role: string;
                        readonly header: string;
                        readonly unit?: undefined | string;
                      }
                    | { readonly kind: string; readonly text: string; readonly otherwise: string }
                  )[];
                }
            )[];
      }[];
  readonly defaultCounts?: undefined | { readonly quantities: number; readonly estimates: number };
}

interface SimulationEventTrace {
  readonly formatVersion: string;
  readonly scenario: string;
  readonly understood: string;
  readonly seed: string;
  readonly replication: number;
  readonly outage: null | number;
  readonly at: number;
  readonly before: readonly NodeStatusEntry[];
  readonly story: readonly DrillTimelineEvent[];
  readonly after: readonly NodeStatusEntry[];
}

interface NodeStatusEntry {
  readonly subject: string;
  readonly detail: string;
}

interface DrillTimelineEvent {
  readonly at: number;
  readonly what: string;
  readonly subject: string;
  readonly detail: string;
}

interface OutageHistoryFitResult {
  readonly outages: number;
  readonly downtime: number;
  readonly files: readonly { readonly file: string; readonly understood: string }[];
  readonly period: { readonly since: string; readonly until: string; readonly seconds: number };
  readonly of: string;
  readonly formatVersion: string;
  readonly averagedOver: number;
  readonly incidents: number;
  readonly open: number;
  readonly longest: number;
  readonly availability: ConfidenceInterval;
  readonly downtimePerYear: ConfidenceInterval;
  readonly outagesPerYear: ConfidenceInterval;
  readonly months: readonly {
    readonly outages: number;
    readonly downtime: number;
    readonly month: string;
    readonly seconds: number;
    readonly availability: ConfidenceInterval;
  }[];
  readonly services: readonly {
    readonly outages: number;
    readonly downtime: number;
    readonly name: string;
    readonly availability: ConfidenceInterval;
  }[];
  readonly causes: readonly { readonly outages: number; readonly downtime: number; readonly cause: string }[];
  readonly life: {
    readonly ended: number;
    readonly unfinished: number;
    readonly laws: readonly {
      readonly kind: string;
      readonly mean: number;
      readonly shape: number;
      readonly written: string;
      readonly logLikelihood: number;
      readonly distance: number;
      readonly fits: null | boolean;
    }[];
  };
  readonly repair: {
    readonly ended: number;
    readonly unfinished: number;
    readonly laws: readonly {
      readonly kind: string;
      readonly mean: number;
      readonly shape: number;
      readonly written: string;
      readonly logLikelihood: number;
      readonly distance: number;
      readonly fits: null | boolean;
    }[];
  };
  readonly scenario: null | string;
  readonly notes: readonly string[];
  readonly unknown?: undefined | number;
  readonly timeZone?: undefined | string;
  readonly serviceHours?: undefined | { readonly hours: string; readonly days: number; readonly seconds: number };
  readonly forecast?:
    | undefined
    | {
        readonly seconds: number;
        readonly level: number;
        readonly downtime: { readonly median: number; readonly low: number; readonly high: number };
        readonly availability: { readonly median: number; readonly low: number; readonly high: number };
        readonly fittedDowntime: number;
        readonly notes: readonly string[];
      };
}

interface ImportResult {
  readonly scenario: string;
  readonly services: readonly {
    readonly file: string;
    readonly line: number;
    readonly name: string;
    readonly understood: string;
    readonly values: { readonly [key: string]: unknown };
    readonly assumed: readonly string[];
  }[];
  readonly files: readonly { readonly file: string; readonly format: string }[];
  readonly leftOut: readonly {
    readonly file: string;
    readonly line: number;
    readonly text: string;
    readonly shortText?: undefined | string;
  }[];
  readonly repository?:
    | undefined
    | {
        readonly roots: readonly string[];
        readonly environment: null | {
          readonly name: string;
          readonly why: string;
          readonly others: readonly string[];
        };
        readonly skipped: readonly {
          readonly file: string;
          readonly reason: string;
          readonly kind?: undefined | string;
        }[];
        readonly unsupported: readonly {
          readonly file: string;
          readonly reason: string;
          readonly kind?: undefined | string;
        }[];
        readonly unreadable: readonly {
          readonly file: string;
          readonly line: number;
          readonly reason: string;
          readonly kind?: undefined | string;
        }[];
        readonly developmentCompose?: undefined | { readonly file: string; readonly reason: string };
      };
}

interface ConfigReview {
  readonly files: readonly { readonly file: string; readonly format: string }[];
  readonly leftOut: readonly {
    readonly file: string;
    readonly line: number;
    readonly text: string;
    readonly shortText?: undefined | string;
  }[];
  readonly services: readonly {
    readonly file: string;
    readonly line: number;
    readonly name: string;
    readonly understood: string;
    readonly values: { readonly [key: string]: unknown };
    readonly assumed: readonly string[];
    readonly downtimePerYear: null | ConfidenceInterval;
    readonly failover: null | ConfidenceInterval;
  }[];
  readonly findings: readonly {
    readonly file: string;
    readonly line: number;
    readonly code: string;
    readonly severity: string;
    readonly service: string;
    readonly text: string;
    readonly change: string;
    readonly effect: null | {
      readonly of: string;
      readonly now: ConfidenceInterval;
      readonly mended: null | ConfidenceInterval;
    };
    readonly settings?: undefined | readonly { readonly name: string; readonly value: string }[];
    readonly caveats?: undefined | readonly { readonly kind: string; readonly subject?: undefined | string }[];
    readonly isConditional?: undefined | boolean;
  }[];
  readonly repository?:
    | undefined
    | {
        readonly roots: readonly string[];
        readonly environment: null | {
          readonly name: string;
          readonly why: string;
          readonly others: readonly string[];
        };
        readonly skipped: readonly {
          readonly file: string;
          readonly reason: string;
          readonly kind?: undefined | string;
        }[];
        readonly unsupported: readonly {
          readonly file: string;
          readonly reason: string;
          readonly kind?: undefined | string;
        }[];
        readonly unreadable: readonly {
          readonly file: string;
          readonly line: number;
          readonly reason: string;
          readonly kind?: undefined | string;
        }[];
        readonly developmentCompose?: undefined | { readonly file: string; readonly reason: string };
      };
  readonly endToEnd?:
    | undefined
    | {
        readonly downtimePerYear: null | number;
        readonly whyNotEstimated: null | string;
        readonly costPerYear: null | number;
        readonly staffCostPerYear: null | number;
        readonly downtimeCostPerYear: null | number;
        readonly currency: string;
        readonly targets: readonly {
          readonly objective: string;
          readonly service: null | string;
          readonly target: number;
          readonly result: number;
          readonly required: number;
          readonly isMet: boolean;
          readonly verdict?: undefined | string;
          readonly reason?: undefined | string;
          readonly questions?: undefined | readonly string[];
        }[];
        readonly entryPoints: readonly {
          readonly file: string;
          readonly line: number;
          readonly evidence: string;
          readonly name: string;
          readonly downtimePerYear: null | number;
          readonly basis?: undefined | string;
        }[];
        readonly dependencies: readonly {
          readonly file: string;
          readonly line: number;
          readonly evidence: string;
          readonly from: string;
          readonly to: string;
          readonly kind: string;
          readonly fallbacks: readonly string[];
          readonly hard: boolean;
          readonly isAssumed: boolean;
          readonly basis?: undefined | string;
        }[];
        readonly backgroundWork: readonly {
          readonly file: string;
          readonly line: number;
          readonly name: string;
          readonly uses: readonly string[];
        }[];
        readonly otherUses: readonly {
          readonly file: string;
          readonly line: number;
          readonly evidence: string;
          readonly from: string;
        }[];
        readonly services: readonly {
          readonly name: string;
          readonly isNeeded: boolean;
          readonly role: null | string;
          readonly status?: undefined | string;
          readonly impactPerYear?: undefined | number;
          readonly ownDowntimePerYear?: undefined | number;
        }[];
        readonly sharedCauses: readonly {
          readonly name: string;
          readonly kind: string;
          readonly downtimePerYear: number;
        }[];
        readonly pools: readonly {
          readonly file: string;
          readonly line: number;
          readonly name: string;
          readonly understood: string;
          readonly assumedHosts: number;
        }[];
        readonly clustersWithoutWorkloads: readonly string[];
        readonly lacksDatabase: boolean;
        readonly gaps: readonly { readonly text: string; readonly names: readonly string[] }[];
        readonly singlePoints: readonly string[];
        readonly unmodeled: readonly {
          readonly file: string;
          readonly line: number;
          readonly name: string;
          readonly understood: string;
        }[];
        readonly downtimeRange?: undefined | { readonly low: number; readonly high: number };
        readonly questions?:
          | undefined
          | readonly {
              readonly file: string;
              readonly line: number;
              readonly evidence: string;
              readonly service: string;
              readonly caller: null | string;
              readonly downtimePerYear: null | number;
              readonly assumedAvailability: null | number;
              readonly isOutside: boolean;
              readonly isCounted: boolean;
            }[];
        readonly down?: undefined | readonly string[];
        readonly unknown?: undefined | readonly string[];
        readonly unreadSettings?:
          | undefined
          | readonly { readonly file: string; readonly line: number; readonly service: string; readonly key: string }[];
        readonly hasOnlyStores?: undefined | boolean;
        readonly unconfirmedSinglePoints?: undefined | readonly string[];
        readonly singlePointSites?: undefined | readonly string[];
      };
  readonly assessment?:
    | undefined
    | {
        readonly scope: string;
        readonly environment: string;
        readonly downtimePerYear: {
          readonly cluster: number;
          readonly infrastructure: number;
          readonly production: number;
        };
        readonly intervals: {
          readonly cluster: { readonly low: number; readonly high: number };
          readonly infrastructure: { readonly low: number; readonly high: number };
          readonly production: { readonly low: number; readonly high: number };
        };
        readonly causes: readonly {
          readonly cause: string;
          readonly scope: string;
          readonly downtimePerYear: number;
        }[];
        readonly annualCost: number;
        readonly infrastructureCost: number;
        readonly currency: string;
        readonly targets: readonly {
          readonly name: string;
          readonly asked: string;
          readonly got: string;
          readonly verdict: string;
          readonly verdicts: { readonly cluster: string; readonly infrastructure: string; readonly production: string };
          readonly limit?: undefined | string;
          readonly share?: undefined | string;
          readonly lostPlace?: undefined | string;
          readonly service?: undefined | string;
          readonly clusterOnlyIn?: undefined | readonly string[];
        }[];
      };
}

interface Problem {
  readonly file: string;
  readonly line?: undefined | number;
  readonly column?: undefined | number;
  readonly path: string;
  readonly value?: unknown;
  readonly message: string;
  readonly parts?: undefined | readonly (string | FlagPart | ColumnPart | TerminalPart | AdvicePart)[];
  readonly suggestion?: undefined | string;
  readonly suggestionParts?: undefined | readonly (string | FlagPart | ColumnPart | TerminalPart | AdvicePart)[];
}

interface FlagPart {
  readonly kind: string;
  readonly name: string;
  readonly value?: undefined | string;
  readonly verb?: undefined | string;
}

interface ColumnPart {
  readonly kind: string;
  readonly role: string;
  readonly header: string;
  readonly unit?: undefined | string;
}

interface TerminalPart {
  readonly kind: string;
  readonly text: string;
  readonly otherwise: string;
}

interface AdvicePart {
  readonly kind: string;
  readonly parts: readonly (string | FlagPart | ColumnPart | TerminalPart)[];
}

interface ComparisonResult {
  readonly defaultCounts?: undefined | { readonly quantities: number; readonly estimates: number };
  readonly unit: {
    readonly services: number;
    readonly because: string;
    readonly state?: undefined | string;
    readonly nodesPerService?: undefined | number;
    readonly demand?: undefined | number;
  };
  readonly recommended?: undefined | null | string;
  readonly results: readonly {
    readonly replications: number;
    readonly simulatedYears: number;
    readonly cut: boolean;
    readonly effectiveSampleSize: null | number;
    readonly formatVersion: string;
    readonly scenario: string;
    readonly architecture: string;
    readonly nodes: number;
    readonly understood: string;
    readonly seed: string;
    readonly method: string;
    readonly choice: {
      readonly asked: string;
      readonly why: string;
      readonly fellBack: boolean;
      readonly length?: undefined | number;
    };
    readonly rto: null | {
      readonly objective: null | number;
      readonly from: string;
      readonly at: null | string;
      readonly violationsPerYear: ConfidenceInterval;
      readonly yearWithout: ConfidenceInterval;
      readonly withinShare: null | ConfidenceInterval;
      readonly kept: ConfidenceInterval;
      readonly verdict: string;
      readonly least?: undefined | string;
      readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
      readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
      readonly lacks?: undefined | string;
      readonly byClass?:
        | undefined
        | {
            readonly storage?:
              | undefined
              | {
                  readonly objective: number;
                  readonly inModel: boolean;
                  readonly violationsPerYear: ConfidenceInterval;
                  readonly yearWithout: ConfidenceInterval;
                  readonly kept: ConfidenceInterval;
                  readonly verdict: string;
                  readonly withinShare: null | ConfidenceInterval;
                  readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                  readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
                };
            readonly zone?:
              | undefined
              | {
                  readonly objective: number;
                  readonly inModel: boolean;
                  readonly violationsPerYear: ConfidenceInterval;
                  readonly yearWithout: ConfidenceInterval;
                  readonly kept: ConfidenceInterval;
                  readonly verdict: string;
                  readonly withinShare: null | ConfidenceInterval;
                  readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                  readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
                };
            readonly application?:
              | undefined
              | {
                  readonly objective: number;
                  readonly inModel: boolean;
                  readonly violationsPerYear: ConfidenceInterval;
                  readonly yearWithout: ConfidenceInterval;
                  readonly kept: ConfidenceInterval;
                  readonly verdict: string;
                  readonly withinShare: null | ConfidenceInterval;
                  readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                  readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
                };
            readonly corruption?:
              | undefined
              | {
                  readonly objective: number;
                  readonly inModel: boolean;
                  readonly violationsPerYear: ConfidenceInterval;
                  readonly yearWithout: ConfidenceInterval;
                  readonly kept: ConfidenceInterval;
                  readonly verdict: string;
                  readonly withinShare: null | ConfidenceInterval;
                  readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                  readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
                };
            readonly node?:
              | undefined
              | {
                  readonly objective: number;
                  readonly inModel: boolean;
                  readonly violationsPerYear: ConfidenceInterval;
                  readonly yearWithout: ConfidenceInterval;
                  readonly kept: ConfidenceInterval;
                  readonly verdict: string;
                  readonly withinShare: null | ConfidenceInterval;
                  readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                  readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
                };
            readonly region?:
              | undefined
              | {
                  readonly objective: number;
                  readonly inModel: boolean;
                  readonly violationsPerYear: ConfidenceInterval;
                  readonly yearWithout: ConfidenceInterval;
                  readonly kept: ConfidenceInterval;
                  readonly verdict: string;
                  readonly withinShare: null | ConfidenceInterval;
                  readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                  readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
                };
            readonly default?:
              | undefined
              | {
                  readonly objective: number;
                  readonly inModel: boolean;
                  readonly violationsPerYear: ConfidenceInterval;
                  readonly yearWithout: ConfidenceInterval;
                  readonly kept: ConfidenceInterval;
                  readonly verdict: string;
                  readonly withinShare: null | ConfidenceInterval;
                  readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                  readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
                };
            readonly network?:
              | undefined
              | {
                  readonly objective: number;
                  readonly inModel: boolean;
                  readonly violationsPerYear: ConfidenceInterval;
                  readonly yearWithout: ConfidenceInterval;
                  readonly kept: ConfidenceInterval;
                  readonly verdict: string;
                  readonly withinShare: null | ConfidenceInterval;
                  readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                  readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
                };
          };
      readonly outOfScope?: undefined | readonly string[];
    };
    readonly rpo: null | {
      readonly lossPerIncident: null | {
        readonly mean: ConfidenceInterval;
        readonly p5: ConfidenceInterval;
        readonly p50: ConfidenceInterval;
        readonly p95: ConfidenceInterval;
        readonly p99: ConfidenceInterval;
        readonly count: number;
        readonly max: null | number;
      };
      readonly causes: {
        readonly storage?:
          | undefined
          | {
              readonly from: string;
              readonly perYear: ConfidenceInterval;
              readonly longest: null | number;
              readonly longestByItself?: undefined | number;
            };
        readonly corruption?:
          | undefined
          | {
              readonly from: string;
              readonly perYear: ConfidenceInterval;
              readonly longest: null | number;
              readonly longestByItself?: undefined | number;
            };
        readonly alone?:
          | undefined
          | {
              readonly from: string;
              readonly perYear: ConfidenceInterval;
              readonly longest: null | number;
              readonly longestByItself?: undefined | number;
            };
        readonly everything?:
          | undefined
          | {
              readonly from: string;
              readonly perYear: ConfidenceInterval;
              readonly longest: null | number;
              readonly longestByItself?: undefined | number;
            };
        readonly interruption?:
          | undefined
          | {
              readonly from: string;
              readonly perYear: ConfidenceInterval;
              readonly longest: null | number;
              readonly longestByItself?: undefined | number;
            };
        readonly isolation?:
          | undefined
          | {
              readonly from: string;
              readonly perYear: ConfidenceInterval;
              readonly longest: null | number;
              readonly longestByItself?: undefined | number;
            };
        readonly takeover?:
          | undefined
          | {
              readonly from: string;
              readonly perYear: ConfidenceInterval;
              readonly longest: null | number;
              readonly longestByItself?: undefined | number;
            };
      };
      readonly objective: null | number;
      readonly violationsPerYear: ConfidenceInterval;
      readonly yearWithout: ConfidenceInterval;
      readonly kept: ConfidenceInterval;
      readonly verdict: string;
      readonly least?: undefined | string;
      readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
      readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
      readonly byClass?:
        | undefined
        | {
            readonly storage?:
              | undefined
              | {
                  readonly objective: number;
                  readonly inModel: boolean;
                  readonly violationsPerYear: ConfidenceInterval;
                  readonly yearWithout: ConfidenceInterval;
                  readonly kept: ConfidenceInterval;
                  readonly verdict: string;
                  readonly lossPerIncident: null | {
                    readonly mean: ConfidenceInterval;
                    readonly p5: ConfidenceInterval;
                    readonly p50: ConfidenceInterval;
                    readonly p95: ConfidenceInterval;
                    readonly p99: ConfidenceInterval;
                    readonly count: number;
                    readonly max: null | number;
                  };
                  readonly causes: {
                    readonly storage?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly corruption?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly alone?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly everything?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly interruption?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly isolation?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly takeover?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                  };
                  readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                  readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
                };
            readonly zone?:
              | undefined
              | {
                  readonly objective: number;
                  readonly inModel: boolean;
                  readonly violationsPerYear: ConfidenceInterval;
                  readonly yearWithout: ConfidenceInterval;
                  readonly kept: ConfidenceInterval;
                  readonly verdict: string;
                  readonly lossPerIncident: null | {
                    readonly mean: ConfidenceInterval;
                    readonly p5: ConfidenceInterval;
                    readonly p50: ConfidenceInterval;
                    readonly p95: ConfidenceInterval;
                    readonly p99: ConfidenceInterval;
                    readonly count: number;
                    readonly max: null | number;
                  };
                  readonly causes: {
                    readonly storage?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly corruption?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly alone?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly everything?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly interruption?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly isolation?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly takeover?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                  };
                  readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                  readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
                };
            readonly application?:
              | undefined
              | {
                  readonly objective: number;
                  readonly inModel: boolean;
                  readonly violationsPerYear: ConfidenceInterval;
                  readonly yearWithout: ConfidenceInterval;
                  readonly kept: ConfidenceInterval;
                  readonly verdict: string;
                  readonly lossPerIncident: null | {
                    readonly mean: ConfidenceInterval;
                    readonly p5: ConfidenceInterval;
                    readonly p50: ConfidenceInterval;
                    readonly p95: ConfidenceInterval;
                    readonly p99: ConfidenceInterval;
                    readonly count: number;
                    readonly max: null | number;
                  };
                  readonly causes: {
                    readonly storage?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly corruption?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly alone?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly everything?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly interruption?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly isolation?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly takeover?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                  };
                  readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                  readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
                };
            readonly corruption?:
              | undefined
              | {
                  readonly objective: number;
                  readonly inModel: boolean;
                  readonly violationsPerYear: ConfidenceInterval;
                  readonly yearWithout: ConfidenceInterval;
                  readonly kept: ConfidenceInterval;
                  readonly verdict: string;
                  readonly lossPerIncident: null | {
                    readonly mean: ConfidenceInterval;
                    readonly p5: ConfidenceInterval;
                    readonly p50: ConfidenceInterval;
                    readonly p95: ConfidenceInterval;
                    readonly p99: ConfidenceInterval;
                    readonly count: number;
                    readonly max: null | number;
                  };
                  readonly causes: {
                    readonly storage?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly corruption?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly alone?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly everything?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly interruption?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly isolation?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly takeover?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                  };
                  readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                  readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
                };
            readonly node?:
              | undefined
              | {
                  readonly objective: number;
                  readonly inModel: boolean;
                  readonly violationsPerYear: ConfidenceInterval;
                  readonly yearWithout: ConfidenceInterval;
                  readonly kept: ConfidenceInterval;
                  readonly verdict: string;
                  readonly lossPerIncident: null | {
                    readonly mean: ConfidenceInterval;
                    readonly p5: ConfidenceInterval;
                    readonly p50: ConfidenceInterval;
                    readonly p95: ConfidenceInterval;
                    readonly p99: ConfidenceInterval;
                    readonly count: number;
                    readonly max: null | number;
                  };
                  readonly causes: {
                    readonly storage?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly corruption?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly alone?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly everything?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly interruption?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly isolation?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly takeover?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                  };
                  readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                  readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
                };
            readonly region?:
              | undefined
              | {
                  readonly objective: number;
                  readonly inModel: boolean;
                  readonly violationsPerYear: ConfidenceInterval;
                  readonly yearWithout: ConfidenceInterval;
                  readonly kept: ConfidenceInterval;
                  readonly verdict: string;
                  readonly lossPerIncident: null | {
                    readonly mean: ConfidenceInterval;
                    readonly p5: ConfidenceInterval;
                    readonly p50: ConfidenceInterval;
                    readonly p95: ConfidenceInterval;
                    readonly p99: ConfidenceInterval;
                    readonly count: number;
                    readonly max: null | number;
                  };
                  readonly causes: {
                    readonly storage?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly corruption?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly alone?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly everything?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly interruption?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly isolation?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly takeover?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                  };
                  readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                  readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
                };
            readonly default?:
              | undefined
              | {
                  readonly objective: number;
                  readonly inModel: boolean;
                  readonly violationsPerYear: ConfidenceInterval;
                  readonly yearWithout: ConfidenceInterval;
                  readonly kept: ConfidenceInterval;
                  readonly verdict: string;
                  readonly lossPerIncident: null | {
                    readonly mean: ConfidenceInterval;
                    readonly p5: ConfidenceInterval;
                    readonly p50: ConfidenceInterval;
                    readonly p95: ConfidenceInterval;
                    readonly p99: ConfidenceInterval;
                    readonly count: number;
                    readonly max: null | number;
                  };
                  readonly causes: {
                    readonly storage?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly corruption?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly alone?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly everything?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly interruption?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly isolation?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly takeover?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                  };
                  readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                  readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
                };
            readonly network?:
              | undefined
              | {
                  readonly objective: number;
                  readonly inModel: boolean;
                  readonly violationsPerYear: ConfidenceInterval;
                  readonly yearWithout: ConfidenceInterval;
                  readonly kept: ConfidenceInterval;
                  readonly verdict: string;
                  readonly lossPerIncident: null | {
                    readonly mean: ConfidenceInterval;
                    readonly p5: ConfidenceInterval;
                    readonly p50: ConfidenceInterval;
                    readonly p95: ConfidenceInterval;
                    readonly p99: ConfidenceInterval;
                    readonly count: number;
                    readonly max: null | number;
                  };
                  readonly causes: {
                    readonly storage?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly corruption?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly alone?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly everything?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly interruption?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly isolation?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly takeover?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                  };
                  readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                  readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
                };
          };
      readonly outOfScope?: undefined | readonly string[];
    };
    readonly promise: { readonly rto95: null | number; readonly rto99: null | number };
    readonly objectives: readonly {
      readonly name: string;
      readonly asked: string;
      readonly got: string;
      readonly verdict: string;
      readonly limit?: undefined | string;
      readonly share?: undefined | string;
      readonly lostPlace?: undefined | string;
    }[];
    readonly warnings: readonly {
      readonly code: string;
      readonly text: string;
      readonly parts?:
        | undefined
        | readonly (
            | string
            | {
                readonly kind: string;
                readonly name: string;
                readonly value?: undefined | string;
                readonly verb?: undefined | string;
              }
            | {
                readonly kind: string;
                readonly role: string;
                readonly header: string;
                readonly unit?: undefined | string;
              }
            | { readonly kind: string; readonly text: string; readonly otherwise: string }
            | {
                readonly kind: string;
                readonly parts: readonly (
                  | string
                  | {
                      readonly kind: string;
                      readonly name: string;
                      readonly value?: undefined | string;
                      readonly verb?: undefined | string;
                    }
                  | {
                      readonly kind: string;
                      readonly role: string;
                      readonly header: string;
                      readonly unit?: undefined | string;
                    }
                  | { readonly kind: string; readonly text: string; readonly otherwise: string }
                )[];
              }
          )[];
      readonly field?: undefined | string;
    }[];
    readonly splitBrain: { readonly incidentsPerYear: ConfidenceInterval; readonly secondsPerYear: ConfidenceInterval };
    readonly figures: { readonly [key: string]: ConfidenceInterval };
    readonly notes: readonly string[];
    readonly assumptions: readonly {
      readonly what: string;
      readonly value: string;
      readonly grade: string;
      readonly source: string;
      readonly kind?: undefined | string;
      readonly derived?: undefined | boolean;
    }[];
    readonly settingChanges: readonly {
      readonly name: string;
      readonly given: number;
      readonly used: number;
      readonly unit: string;
      readonly why: string;
      readonly source: string;
    }[];
    readonly notModelled: readonly string[];
    readonly yearlyDowntime: null | {
      readonly without: ConfidenceInterval;
      readonly within: readonly {
        readonly availability: number;
        readonly seconds: number;
        readonly probability: ConfidenceInterval;
      }[];
      readonly quantiles: null | {
        readonly p50: ConfidenceInterval;
        readonly p95: ConfidenceInterval;
        readonly p99: ConfidenceInterval;
      };
    };
    readonly insight: null | {
      readonly sensitivity: readonly { readonly parameter: string; readonly elasticity: number }[];
      readonly importance: readonly {
        readonly component: string;
        readonly fault: null | string;
        readonly count: number;
        readonly failed: number;
        readonly birnbaum: number;
      }[];
      readonly cutSets: readonly { readonly faults: readonly string[]; readonly outage: string }[];
    };
    readonly layout: null | {
      readonly nodes: number;
      readonly places: readonly {
        readonly name: string;
        readonly kind: string;
        readonly first: number;
        readonly last: number;
        readonly within: null | string;
      }[];
      readonly links: readonly { readonly from: string; readonly to: string; readonly lines: number }[];
    };
    readonly siteFailover: null | readonly { readonly step: string; readonly done: DurationQuantiles }[];
    readonly checkpoints: null | {
      readonly asked: null | { readonly every: number; readonly kept: number };
      readonly best: { readonly every: number; readonly kept: number };
      readonly curve: readonly { readonly every: number; readonly kept: number }[];
    };
    readonly inputUncertainty: null | { readonly low: number; readonly high: number };
    readonly defaultsThatMatter: readonly {
      readonly what: string;
      readonly value: string;
      readonly worst: string;
      readonly factor: number;
    }[];
    readonly cost: {
      readonly infrastructure: number;
      readonly outage: null | ConfidenceInterval;
      readonly credits: null | ConfidenceInterval;
      readonly total: null | ConfidenceInterval;
      readonly total95: null | ConfidenceInterval;
      readonly shortfall95: null | ConfidenceInterval;
      readonly perMinuteDown: null | number;
      readonly laterPerMinute: readonly { readonly after: number; readonly costs: number }[];
      readonly currency: string;
      readonly lines: readonly {
        readonly what: string;
        readonly perYear: number;
        readonly source: string;
        readonly grade: string;
      }[];
      readonly staff?: undefined | number;
      readonly dataLoss?: undefined | number;
      readonly siteLoss?: undefined | number;
      readonly yearsBetweenSiteLosses?: undefined | number;
    };
    readonly assessment: {
      readonly scope: string;
      readonly environment: string;
      readonly downtimePerYear: {
        readonly cluster: number;
        readonly infrastructure: number;
        readonly production: number;
      };
      readonly intervals: {
        readonly cluster: { readonly low: number; readonly high: number };
        readonly infrastructure: { readonly low: number; readonly high: number };
        readonly production: { readonly low: number; readonly high: number };
      };
      readonly causes: readonly { readonly cause: string; readonly scope: string; readonly downtimePerYear: number }[];
      readonly annualCost: number;
      readonly infrastructureCost: number;
      readonly currency: string;
      readonly targets: readonly {
        readonly name: string;
        readonly asked: string;
        readonly got: string;
        readonly verdict: string;
        readonly verdicts: { readonly cluster: string; readonly infrastructure: string; readonly production: string };
        readonly limit?: undefined | string;
        readonly share?: undefined | string;
        readonly lostPlace?: undefined | string;
        readonly service?: undefined | string;
        readonly clusterOnlyIn?: undefined | readonly string[];
      }[];
    };
    readonly availability: ConfidenceInterval;
    readonly degraded: ConfidenceInterval;
    readonly downtimeByOrigin: { readonly [key: string]: ConfidenceInterval };
    readonly downtimeByPhase: { readonly [key: string]: ConfidenceInterval };
    readonly downtimePerMonth: ConfidenceInterval;
    readonly downtimePerYear: ConfidenceInterval;
    readonly longestInTenYears: null | ConfidenceInterval;
    readonly mission: null | {
      readonly horizon: number;
      readonly downtime: ConfidenceInterval;
      readonly outages: ConfidenceInterval;
      readonly unreliability: ConfidenceInterval;
    };
    readonly mttf: null | ConfidenceInterval;
    readonly nines: ConfidenceInterval;
    readonly outageDuration: null | DurationQuantiles;
    readonly outagesPerYear: ConfidenceInterval;
    readonly perService: {
      readonly services: number;
      readonly needed: number;
      readonly unavailability: ConfidenceInterval;
      readonly downtimePerYear: ConfidenceInterval;
      readonly outagesPerYear: ConfidenceInterval;
    };
    readonly planned: ConfidenceInterval;
    readonly served: ConfidenceInterval;
    readonly timeToDetect: null | DurationQuantiles;
    readonly timeToRecover: null | DurationQuantiles;
    readonly unavailability: ConfidenceInterval;
    readonly unplanned: ConfidenceInterval;
    readonly solver?: undefined | string;
    readonly isClosedForm?: undefined | boolean;
    readonly approximation?: undefined | { readonly distributions: number; readonly areExponential: boolean };
    readonly failureTable?:
      | undefined
      | readonly {
          readonly cause: string;
          readonly class: string;
          readonly perYear: null | number;
          readonly share: number;
          readonly recoveryTime: null | number;
          readonly dataLoss: null | number;
          readonly verdict: null | string;
          readonly subject?: undefined | string;
          readonly unknown?: undefined | readonly string[];
          readonly rto?: undefined | { readonly target: number; readonly verdict: string };
          readonly rpo?: undefined | { readonly target: number; readonly verdict: string };
          readonly wouldMiss?: undefined | readonly string[];
        }[];
    readonly serverFailure?:
      | undefined
      | {
          readonly recoveryTime: null | number;
          readonly share?: undefined | number;
          readonly shareOfYears?: undefined | number;
        };
    readonly dataThreats?:
      | undefined
      | {
          readonly retention: number;
          readonly immutableRetention: null | number;
          readonly ransomware?:
            | undefined
            | {
                readonly incidentsPerYear: number;
                readonly noCleanCopy: {
                  readonly perIncident: number;
                  readonly retentionTooShort: number;
                  readonly inPeriod: number;
                  readonly period: number;
                };
                readonly recoveryPoint: null | { readonly mean: number; readonly p95: number };
                readonly meanDowntime: number;
                readonly expectedLoss: {
                  readonly downtime: null | number;
                  readonly lostWrites: null | number;
                  readonly allData: null | number;
                  readonly total: null | number;
                };
              };
          readonly silentCorruption?:
            | undefined
            | {
                readonly incidentsPerYear: number;
                readonly noCleanCopy: {
                  readonly perIncident: number;
                  readonly retentionTooShort: number;
                  readonly inPeriod: number;
                  readonly period: number;
                };
                readonly recoveryPoint: null | { readonly mean: number; readonly p95: number };
                readonly meanDowntime: number;
                readonly expectedLoss: {
                  readonly downtime: null | number;
                  readonly lostWrites: null | number;
                  readonly allData: null | number;
                  readonly total: null | number;
                };
              };
        };
    readonly downtimeTerms?:
      | undefined
      | readonly {
          readonly cause: string;
          readonly perYear: null | number;
          readonly downtimePerYear: number;
          readonly response?: undefined | string;
        }[];
    readonly serverSteps?:
      | undefined
      | {
          readonly steps: readonly { readonly name: string; readonly seconds: number }[];
          readonly success: number;
          readonly operator?: undefined | number;
          readonly repair?: undefined | number;
        };
    readonly defaultCounts?: undefined | { readonly quantities: number; readonly estimates: number };
    readonly disasterRecovery?:
      | undefined
      | {
          readonly lostPlace: string;
          readonly strategy: string;
          readonly place: null | string;
          readonly isAutomatic: boolean;
          readonly share: number;
          readonly recoveryTime: null | number;
          readonly dataLoss: null | number;
          readonly replica?: undefined | string;
          readonly survivorsStop?: undefined | boolean;
          readonly assumesThirdSite?: undefined | boolean;
          readonly slowLink?:
            | undefined
            | { readonly bitsPerSecond: number; readonly averageBitsPerSecond: number; readonly delay: null | number };
          readonly steps?: undefined | readonly { readonly name: string; readonly seconds: number }[];
          readonly data?:
            | undefined
            | {
                readonly size: number;
                readonly isSizeAssumed: boolean;
                readonly restoreRate: number;
                readonly isRateAssumed: boolean;
              };
          readonly link?:
            | undefined
            | { readonly averageBitsPerSecond: number; readonly bitsPerSecond: number; readonly firstCopyTime: number };
        };
    readonly gpuJob?:
      | undefined
      | {
          readonly gpus: number;
          readonly gpusPerServer: number;
          readonly servers: number;
          readonly spares: number;
          readonly waitingShare: number;
          readonly recommended: { readonly spares: number; readonly waitingShare: number };
          readonly usefulShare?: undefined | null | number;
          readonly costPerUsefulGpuHour?: undefined | null | number;
          readonly hasBadWeeks?: undefined | boolean;
          readonly inputs?:
            | undefined
            | {
                readonly serverPrice: null | number;
                readonly serverMtbf: null | number;
                readonly repairEvery: null | number;
                readonly repairTime: null | number;
                readonly checkpointPause: number;
                readonly restartTime: number;
              };
        };
    readonly downtimeRange?: undefined | { readonly low: number; readonly high: number; readonly level: number };
    readonly whatMattersMost?:
      | undefined
      | {
          readonly metric: string;
          readonly isMet: null | boolean;
          readonly seconds: number;
          readonly what: string;
          readonly value: string;
          readonly isStated: boolean;
          readonly class?: undefined | string;
          readonly lostPlace?: undefined | string;
          readonly share?: undefined | number;
          readonly alternative?:
            | undefined
            | { readonly value: string; readonly seconds: number; readonly setWith: readonly string[] };
          readonly failure?: undefined | { readonly chance: number; readonly secondsWithout: number };
        };
    readonly forecast?:
      | undefined
      | {
          readonly downtimePerYear: { readonly mean: number; readonly low: number; readonly high: number };
          readonly availability: { readonly mean: number; readonly low: number; readonly high: number };
          readonly environment: string;
          readonly isModeled: boolean;
          readonly covers: string;
          readonly perService: {
            readonly downtimePerYear: { readonly mean: number; readonly low: number; readonly high: number };
            readonly availability: { readonly mean: number; readonly low: number; readonly high: number };
          };
          readonly clusterDowntimePerYear: number;
          readonly causes: readonly {
            readonly cause: string;
            readonly downtimePerYear: number;
            readonly share: number;
          }[];
          readonly atRisk: readonly {
            readonly name: string;
            readonly asked: string;
            readonly expected: string;
            readonly service?: undefined | string;
          }[];
          readonly assumptions: readonly {
            readonly what: string;
            readonly value: string;
            readonly grade: string;
            readonly source: string;
            readonly kind?: undefined | string;
            readonly derived?: undefined | boolean;
          }[];
        };
    readonly storageGroups?:
      | undefined
      | {
          readonly count: number;
          readonly horizon: number;
          readonly each: {
            readonly missionDataLoss: null | ConfidenceInterval;
            readonly timeToDataLoss: null | ConfidenceInterval;
          };
        };
    readonly slo?:
      | undefined
      | {
          readonly missProbability: null | number;
          readonly promisable: number;
          readonly meanDowntime: number;
          readonly burn: readonly {
            readonly cause: string;
            readonly downtime: number;
            readonly share: number;
            readonly shareOfBudget: null | number;
          }[];
          readonly intervals: {
            readonly missProbability: null | ConfidenceInterval;
            readonly promisable: ConfidenceInterval;
            readonly longOutageProbability?: undefined | ConfidenceInterval;
          };
          readonly method: string;
          readonly simulatedWindows: number;
          readonly target: null | number;
          readonly window: number;
          readonly errorBudget: null | number;
          readonly longOutageProbability?: undefined | number;
          readonly longerThan?: undefined | number;
          readonly inProduction?:
            | undefined
            | {
                readonly missProbability: null | number;
                readonly promisable: number;
                readonly meanDowntime: number;
                readonly burn: readonly {
                  readonly cause: string;
                  readonly downtime: number;
                  readonly share: number;
                  readonly shareOfBudget: null | number;
                }[];
                readonly intervals: {
                  readonly missProbability: null | ConfidenceInterval;
                  readonly promisable: ConfidenceInterval;
                  readonly longOutageProbability?: undefined | ConfidenceInterval;
                };
                readonly method: string;
                readonly simulatedWindows: number;
                readonly environment: string;
                readonly longOutageProbability?: undefined | number;
              };
        };
    readonly history?:
      | undefined
      | {
          readonly files: readonly { readonly file: string; readonly understood: string }[];
          readonly period: { readonly since: string; readonly until: string; readonly seconds: number };
          readonly of: string;
          readonly model: {
            readonly isBound: boolean;
            readonly downtimePerYear: number;
            readonly outagesPerYear: number;
            readonly low: number;
            readonly high: number;
          };
          readonly had: {
            readonly outages: number;
            readonly downtime: number;
            readonly downtimePerYear: number;
            readonly chance: number;
            readonly verdict: string;
            readonly outagesPerYear: number;
          };
          readonly leftOut: readonly {
            readonly outages: number;
            readonly downtime: number;
            readonly cause: string;
            readonly downtimePerYear: number;
            readonly section: string;
          }[];
          readonly rest: null | { readonly downtimePerYear: number; readonly chance: number; readonly verdict: string };
          readonly notes: readonly string[];
          readonly unknown?: undefined | number;
          readonly timeZone?: undefined | string;
          readonly serviceHours?:
            | undefined
            | { readonly hours: string; readonly days: number; readonly seconds: number };
          readonly forecast?:
            | undefined
            | {
                readonly seconds: number;
                readonly level: number;
                readonly downtime: { readonly median: number; readonly low: number; readonly high: number };
                readonly availability: { readonly median: number; readonly low: number; readonly high: number };
                readonly fittedDowntime: number;
                readonly notes: readonly string[];
              };
          readonly production?:
            | undefined
            | {
                readonly environment: string;
                readonly downtimePerYear: { readonly mean: number; readonly low: number; readonly high: number };
              };
          readonly updatedEnvironment?:
            | undefined
            | {
                readonly environment: string;
                readonly outageRate: number;
                readonly outageDuration: number;
                readonly recordWeight: number;
                readonly downtimePerYear: number;
                readonly scenario: string;
              };
        };
  }[];
  readonly passedOver?: undefined | string;
  readonly differences: readonly {
    readonly architecture: string;
    readonly against: string;
    readonly downtimePerYear: ConfidenceInterval;
    readonly outagesPerYear: ConfidenceInterval;
  }[];
  readonly purchases: readonly {
    readonly design: number;
    readonly copies: number;
    readonly alternative: boolean;
    readonly nodes: number;
    readonly services: number;
    readonly allUp: {
      readonly unavailability: ConfidenceInterval;
      readonly downtimePerYear: ConfidenceInterval;
      readonly outagesPerYear: ConfidenceInterval;
    };
    readonly cost: {
      readonly infrastructure: number;
      readonly outage: null | ConfidenceInterval;
      readonly total: null | ConfidenceInterval;
      readonly currency: string;
    };
    readonly name?: undefined | string;
    readonly neededNodes?: undefined | number;
    readonly recovery?:
      | undefined
      | {
          readonly share: number;
          readonly failoverTime: null | number;
          readonly dataLoss: null | number;
          readonly siteFailoverTime?: undefined | null | number;
          readonly serverFailure?:
            | undefined
            | {
                readonly recoveryTime: null | number;
                readonly share?: undefined | number;
                readonly shareOfYears?: undefined | number;
              };
          readonly serverDataLoss?: undefined | null | number;
          readonly disasterRecovery?:
            | undefined
            | {
                readonly lostPlace: string;
                readonly strategy: string;
                readonly place: null | string;
                readonly isAutomatic: boolean;
                readonly share: number;
                readonly recoveryTime: null | number;
                readonly dataLoss: null | number;
                readonly replica?: undefined | string;
                readonly survivorsStop?: undefined | boolean;
                readonly assumesThirdSite?: undefined | boolean;
                readonly slowLink?:
                  | undefined
                  | {
                      readonly bitsPerSecond: number;
                      readonly averageBitsPerSecond: number;
                      readonly delay: null | number;
                    };
                readonly steps?: undefined | readonly { readonly name: string; readonly seconds: number }[];
                readonly data?:
                  | undefined
                  | {
                      readonly size: number;
                      readonly isSizeAssumed: boolean;
                      readonly restoreRate: number;
                      readonly isRateAssumed: boolean;
                    };
                readonly link?:
                  | undefined
                  | {
                      readonly averageBitsPerSecond: number;
                      readonly bitsPerSecond: number;
                      readonly firstCopyTime: number;
                    };
              };
        };
    readonly survival?:
      | undefined
      | readonly {
          readonly cause: string;
          readonly class: string;
          readonly perYear: null | number;
          readonly share: number;
          readonly recoveryTime: null | number;
          readonly dataLoss: null | number;
          readonly verdict: null | string;
          readonly fault: string;
          readonly name: string;
          readonly outcome: string;
          readonly outcomeShare: number;
          readonly reason: string;
          readonly subject?: undefined | string;
          readonly unknown?: undefined | readonly string[];
          readonly rto?: undefined | { readonly target: number; readonly verdict: string };
          readonly rpo?: undefined | { readonly target: number; readonly verdict: string };
          readonly wouldMiss?: undefined | readonly string[];
          readonly experiment?:
            | undefined
            | {
                readonly faults: readonly {
                  readonly at: string;
                  readonly kind: string;
                  readonly target: string | readonly string[];
                  readonly for?: undefined | string;
                  readonly clients?: undefined | string;
                  readonly destroys?: undefined | boolean;
                }[];
                readonly lasts: string;
              };
        }[];
    readonly sharedCause?: undefined | { readonly cause: string; readonly share: number };
    readonly limits?:
      | undefined
      | {
          readonly downtimePerYear?: undefined | number;
          readonly failoverTime?: undefined | number;
          readonly dataLoss?: undefined | number;
        };
  }[];
  readonly costOrder?:
    | undefined
    | {
        readonly architectures: readonly string[];
        readonly workloads: readonly {
          readonly services: number;
          readonly state: string;
          readonly infrastructure: readonly number[];
          readonly holds: boolean;
        }[];
      };
}

interface DurationQuantiles {
  readonly mean: ConfidenceInterval;
  readonly p5: ConfidenceInterval;
  readonly p50: ConfidenceInterval;
  readonly p95: ConfidenceInterval;
  readonly p99: ConfidenceInterval;
  readonly max: number;
  readonly count: number;
}

interface PlatformDrillResult {
  readonly formatVersion: string;
  readonly scenario: string;
  readonly platform: string;
  readonly fault: string;
  readonly lasts: null | number;
  readonly absences: readonly {
    readonly target: string;
    readonly kind: string;
    readonly at: number;
    readonly lasts: null | number;
  }[];
  readonly settings: { readonly [key: string]: unknown };
  readonly settingChanges: readonly {
    readonly name: string;
    readonly given: number;
    readonly used: number;
    readonly unit: string;
    readonly why: string;
    readonly source: string;
  }[];
  readonly warnings: readonly {
    readonly code: string;
    readonly text: string;
    readonly parts?:
      | undefined
      | readonly (
          | string
          | {
              readonly kind: string;
              readonly name: string;
              readonly value?: undefined | string;
              readonly verb?: undefined | string;
            }
          | {
              readonly kind: string;
              readonly role: string;
              readonly header: string;
              readonly unit?: undefined | string;
            }
          | { readonly kind: string; readonly text: string; readonly otherwise: string }
          | {
              readonly kind: string;
              readonly parts: readonly (
                | string
                | {
                    readonly kind: string;
                    readonly name: string;
                    readonly value?: undefined | string;
                    readonly verb?: undefined | string;
                  }
                | {
                    readonly kind: string;
                    readonly role: string;
                    readonly header: string;
                    readonly unit?: undefined | string;
                  }
                | { readonly kind: string; readonly text: string; readonly otherwise: string }
              )[];
            }
        )[];
    readonly field?: undefined | string;
  }[];
  readonly seed: string;
  readonly passed: boolean;
  readonly thresholds: readonly {
    readonly expression: string;
    readonly metric: string;
    readonly value: number;
    readonly passed: boolean;
    readonly verdict?: undefined | string;
  }[];
  readonly typical: number;
  readonly faults: readonly {
    readonly at: number;
    readonly kind: string;
    readonly target: string;
    readonly detectedAfter: null | number;
    readonly recoveredAfter: null | number;
    readonly clientsBackAfter?: undefined | null | number;
  }[];
  readonly timeline: readonly {
    readonly at: number;
    readonly what: string;
    readonly subject: string;
    readonly detail: string;
  }[];
  readonly timeToDetect: DurationQuantiles;
  readonly timeToRecover: DurationQuantiles;
  readonly timeToClients: DurationQuantiles;
  readonly notDetected: number;
  readonly notRecovered: number;
  readonly serviceDown: DurationQuantiles;
  readonly unharmed: number;
  readonly failovers: number;
  readonly riddenOut: number;
  readonly affected: null | string;
  readonly oldLeader: null | string;
  readonly twoWriters: null | boolean;
  readonly reaction: null | string;
  readonly clientsNotBack: number;
  readonly rto: null | { readonly objective: number; readonly at: string };
  readonly trials: {
    readonly count: number;
    readonly ttd: DurationQuantiles;
    readonly ttr: DurationQuantiles;
    readonly ttrClients: DurationQuantiles;
  };
  readonly histogram: readonly { readonly from: number; readonly to: number; readonly count: number }[];
  readonly assumptions: readonly {
    readonly what: string;
    readonly value: string;
    readonly grade: string;
    readonly source: string;
    readonly kind?: undefined | string;
    readonly derived?: undefined | boolean;
  }[];
  readonly notes: readonly string[];
  readonly verdict?: undefined | string;
  readonly failureTable?:
    | undefined
    | readonly {
        readonly cause: string;
        readonly class: string;
        readonly perYear: null | number;
        readonly share: number;
        readonly recoveryTime: null | number;
        readonly dataLoss: null | number;
        readonly verdict: null | string;
        readonly subject?: undefined | string;
        readonly unknown?: undefined | readonly string[];
        readonly rto?: undefined | { readonly target: number; readonly verdict: string };
        readonly rpo?: undefined | { readonly target: number; readonly verdict: string };
        readonly wouldMiss?: undefined | readonly string[];
      }[];
  readonly defaultCounts?: undefined | { readonly quantities: number; readonly estimates: number };
}

interface PlanResult {
  readonly scope: string;
  readonly assessment: null | {
    readonly scope: string;
    readonly environment: string;
    readonly downtimePerYear: {
      readonly cluster: number;
      readonly infrastructure: number;
      readonly production: number;
    };
    readonly intervals: {
      readonly cluster: { readonly low: number; readonly high: number };
      readonly infrastructure: { readonly low: number; readonly high: number };
      readonly production: { readonly low: number; readonly high: number };
    };
    readonly causes: readonly { readonly cause: string; readonly scope: string; readonly downtimePerYear: number }[];
    readonly annualCost: number;
    readonly infrastructureCost: number;
    readonly currency: string;
    readonly targets: readonly {
      readonly name: string;
      readonly asked: string;
      readonly got: string;
      readonly verdict: string;
      readonly verdicts: { readonly cluster: string; readonly infrastructure: string; readonly production: string };
      readonly limit?: undefined | string;
      readonly share?: undefined | string;
      readonly lostPlace?: undefined | string;
      readonly service?: undefined | string;
      readonly clusterOnlyIn?: undefined | readonly string[];
    }[];
  };
  readonly formatVersion: string;
  readonly scenario: string;
  readonly seed: string;
  readonly currency: string;
  readonly services: number;
  readonly asked: { readonly [key: string]: unknown };
  readonly recommendation: null | {
    readonly candidate: {
      readonly id: string;
      readonly architecture: string;
      readonly nodes: number;
      readonly repairContract: null | string;
      readonly settings: null | string;
      readonly copies: number;
      readonly practices?: undefined | readonly string[];
    };
    readonly scenario: { readonly [key: string]: unknown };
    readonly takesForGranted: readonly string[];
    readonly purchases: readonly {
      readonly what: string;
      readonly quantity: number;
      readonly each: number;
      readonly every: number;
      readonly perNode: boolean;
      readonly size?: undefined | string;
      readonly owned?: undefined | number;
    }[];
    readonly growing: null | {
      readonly steps: readonly { readonly after: number; readonly nodes: number }[];
      readonly horizon: number;
      readonly asNeeded: number;
      readonly atOnce: number;
    };
    readonly strategy: string;
    readonly checkpointEvery: null | number;
    readonly reasons: readonly string[];
    readonly because: readonly {
      readonly decides: string;
      readonly instead: null | string;
      readonly text: string;
      readonly parts?:
        | undefined
        | readonly (
            | string
            | {
                readonly kind: string;
                readonly name: string;
                readonly value?: undefined | string;
                readonly verb?: undefined | string;
              }
            | {
                readonly kind: string;
                readonly role: string;
                readonly header: string;
                readonly unit?: undefined | string;
              }
            | { readonly kind: string; readonly text: string; readonly otherwise: string }
            | {
                readonly kind: string;
                readonly parts: readonly (
                  | string
                  | {
                      readonly kind: string;
                      readonly name: string;
                      readonly value?: undefined | string;
                      readonly verb?: undefined | string;
                    }
                  | {
                      readonly kind: string;
                      readonly role: string;
                      readonly header: string;
                      readonly unit?: undefined | string;
                    }
                  | { readonly kind: string; readonly text: string; readonly otherwise: string }
                )[];
              }
          )[];
    }[];
    readonly warnings: readonly {
      readonly code: string;
      readonly text: string;
      readonly parts?:
        | undefined
        | readonly (
            | string
            | {
                readonly kind: string;
                readonly name: string;
                readonly value?: undefined | string;
                readonly verb?: undefined | string;
              }
            | {
                readonly kind: string;
                readonly role: string;
                readonly header: string;
                readonly unit?: undefined | string;
              }
            | { readonly kind: string; readonly text: string; readonly otherwise: string }
            | {
                readonly kind: string;
                readonly parts: readonly (
                  | string
                  | {
                      readonly kind: string;
                      readonly name: string;
                      readonly value?: undefined | string;
                      readonly verb?: undefined | string;
                    }
                  | {
                      readonly kind: string;
                      readonly role: string;
                      readonly header: string;
                      readonly unit?: undefined | string;
                    }
                  | { readonly kind: string; readonly text: string; readonly otherwise: string }
                )[];
              }
          )[];
      readonly field?: undefined | string;
    }[];
    readonly wouldChangeIf: readonly {
      readonly input: string;
      readonly direction: string;
      readonly value: null | number;
      readonly surelyAt: null | number;
      readonly to: null | string;
      readonly text: string;
    }[];
    readonly insight: null | {
      readonly sensitivity: readonly { readonly parameter: string; readonly elasticity: number }[];
      readonly importance: readonly {
        readonly component: string;
        readonly fault: null | string;
        readonly count: number;
        readonly failed: number;
        readonly birnbaum: number;
      }[];
      readonly cutSets: readonly { readonly faults: readonly string[]; readonly outage: string }[];
    };
    readonly ties: readonly string[];
    readonly messages?:
      | undefined
      | readonly {
          readonly text: string;
          readonly parts?:
            | undefined
            | readonly (
                | string
                | {
                    readonly kind: string;
                    readonly name: string;
                    readonly value?: undefined | string;
                    readonly verb?: undefined | string;
                  }
                | {
                    readonly kind: string;
                    readonly role: string;
                    readonly header: string;
                    readonly unit?: undefined | string;
                  }
                | { readonly kind: string; readonly text: string; readonly otherwise: string }
                | {
                    readonly kind: string;
                    readonly parts: readonly (
                      | string
                      | {
                          readonly kind: string;
                          readonly name: string;
                          readonly value?: undefined | string;
                          readonly verb?: undefined | string;
                        }
                      | {
                          readonly kind: string;
                          readonly role: string;
                          readonly header: string;
                          readonly unit?: undefined | string;
                        }
                      | { readonly kind: string; readonly text: string; readonly otherwise: string }
                    )[];
                  }
              )[];
        }[];
    readonly safeguards?:
      | undefined
      | {
          readonly required: boolean;
          readonly included: readonly { readonly name: string; readonly text: string; readonly added: boolean }[];
          readonly waived: readonly { readonly name: string; readonly risk: string }[];
        };
    readonly changesFromToday?:
      | undefined
      | {
          readonly added: readonly {
            readonly key: string;
            readonly text: string;
            readonly count?: undefined | number;
          }[];
          readonly removed: readonly {
            readonly key: string;
            readonly text: string;
            readonly count?: undefined | number;
          }[];
          readonly settings: readonly {
            readonly key: string;
            readonly label: string;
            readonly before: string;
            readonly after: string;
          }[];
          readonly worse: readonly {
            readonly key: string;
            readonly text: string;
            readonly before?: undefined | null | number;
            readonly after?: undefined | null | number;
          }[];
        };
    readonly tunedTimeouts?:
      | undefined
      | readonly { readonly key: string; readonly label: string; readonly before: string; readonly after: string }[];
    readonly serverSteps?:
      | undefined
      | {
          readonly steps: readonly { readonly name: string; readonly seconds: number }[];
          readonly success: number;
          readonly operator?: undefined | number;
          readonly repair?: undefined | number;
        };
    readonly disasterRecovery?:
      | undefined
      | {
          readonly lostPlace: string;
          readonly strategy: string;
          readonly place: null | string;
          readonly isAutomatic: boolean;
          readonly share: number;
          readonly recoveryTime: null | number;
          readonly dataLoss: null | number;
          readonly isRequired: boolean;
          readonly needsThirdSite: boolean;
          readonly replica?: undefined | string;
          readonly survivorsStop?: undefined | boolean;
          readonly assumesThirdSite?: undefined | boolean;
          readonly slowLink?:
            | undefined
            | { readonly bitsPerSecond: number; readonly averageBitsPerSecond: number; readonly delay: null | number };
          readonly steps?: undefined | readonly { readonly name: string; readonly seconds: number }[];
          readonly data?:
            | undefined
            | {
                readonly size: number;
                readonly isSizeAssumed: boolean;
                readonly restoreRate: number;
                readonly isRateAssumed: boolean;
              };
          readonly link?:
            | undefined
            | { readonly averageBitsPerSecond: number; readonly bitsPerSecond: number; readonly firstCopyTime: number };
          readonly lossyFailoversPerYear?: undefined | number;
          readonly dataSizeBreakEvens?:
            | undefined
            | readonly {
                readonly direction: string;
                readonly size: number;
                readonly to: null | string;
                readonly text: string;
              }[];
          readonly ifRarer?:
            | undefined
            | { readonly id: string; readonly yearsBetweenLosses: number; readonly text: string };
          readonly faster?:
            | undefined
            | readonly {
                readonly half: string;
                readonly id: string;
                readonly extraCostPerYear: number;
                readonly recoveryTime: number;
                readonly text: string;
              }[];
          readonly breakEven?:
            | undefined
            | {
                readonly yearsBetweenLosses: number;
                readonly extraCostPerYear: number;
                readonly savingPerLoss: number;
                readonly text: string;
              };
        };
    readonly checkpoints?:
      | undefined
      | null
      | {
          readonly asked: null | { readonly every: number; readonly kept: number };
          readonly best: { readonly every: number; readonly kept: number };
          readonly curve: readonly { readonly every: number; readonly kept: number }[];
        };
    readonly robustness?:
      | undefined
      | {
          readonly decisive: readonly {
            readonly what: string;
            readonly preset: string;
            readonly unit: string;
            readonly assumed: number;
            readonly direction: string;
            readonly value: number;
            readonly limit: number;
            readonly misses: null | string;
            readonly to: null | string;
            readonly text: string;
            readonly measure: string;
            readonly setWith?: undefined | readonly string[];
          }[];
          readonly notVaried: readonly string[];
          readonly uncheckedTargets: readonly string[];
          readonly text: string;
        };
    readonly insightCovers?: undefined | string;
    readonly closeCall?: undefined | { readonly verdict: string; readonly text: string };
    readonly nearMiss?:
      | undefined
      | {
          readonly id: string;
          readonly objective: string;
          readonly savingPerYear: number;
          readonly text: string;
          readonly measure: string;
          readonly messages?:
            | undefined
            | readonly {
                readonly text: string;
                readonly parts?:
                  | undefined
                  | readonly (
                      | string
                      | {
                          readonly kind: string;
                          readonly name: string;
                          readonly value?: undefined | string;
                          readonly verb?: undefined | string;
                        }
                      | {
                          readonly kind: string;
                          readonly role: string;
                          readonly header: string;
                          readonly unit?: undefined | string;
                        }
                      | { readonly kind: string; readonly text: string; readonly otherwise: string }
                      | {
                          readonly kind: string;
                          readonly parts: readonly (
                            | string
                            | {
                                readonly kind: string;
                                readonly name: string;
                                readonly value?: undefined | string;
                                readonly verb?: undefined | string;
                              }
                            | {
                                readonly kind: string;
                                readonly role: string;
                                readonly header: string;
                                readonly unit?: undefined | string;
                              }
                            | { readonly kind: string; readonly text: string; readonly otherwise: string }
                          )[];
                        }
                    )[];
              }[];
        };
    readonly cheaperWithRisk?:
      | undefined
      | {
          readonly id: string;
          readonly risk: string;
          readonly totalPerYear: number;
          readonly savingPerYear: number;
          readonly text: string;
          readonly parts?:
            | undefined
            | readonly (
                | string
                | {
                    readonly kind: string;
                    readonly name: string;
                    readonly value?: undefined | string;
                    readonly verb?: undefined | string;
                  }
                | {
                    readonly kind: string;
                    readonly role: string;
                    readonly header: string;
                    readonly unit?: undefined | string;
                  }
                | { readonly kind: string; readonly text: string; readonly otherwise: string }
                | {
                    readonly kind: string;
                    readonly parts: readonly (
                      | string
                      | {
                          readonly kind: string;
                          readonly name: string;
                          readonly value?: undefined | string;
                          readonly verb?: undefined | string;
                        }
                      | {
                          readonly kind: string;
                          readonly role: string;
                          readonly header: string;
                          readonly unit?: undefined | string;
                        }
                      | { readonly kind: string; readonly text: string; readonly otherwise: string }
                    )[];
                  }
              )[];
        };
    readonly staffCostPerYear?: undefined | number;
    readonly cheaperWithoutStaff?:
      | undefined
      | { readonly id: string; readonly savingPerYear: number; readonly text: string };
    readonly writeLatency?:
      | undefined
      | {
          readonly roundTrip: number;
          readonly distance: number;
          readonly isDistanceAssumed: boolean;
          readonly text: string;
          readonly parts?:
            | undefined
            | readonly (
                | string
                | {
                    readonly kind: string;
                    readonly name: string;
                    readonly value?: undefined | string;
                    readonly verb?: undefined | string;
                  }
                | {
                    readonly kind: string;
                    readonly role: string;
                    readonly header: string;
                    readonly unit?: undefined | string;
                  }
                | { readonly kind: string; readonly text: string; readonly otherwise: string }
                | {
                    readonly kind: string;
                    readonly parts: readonly (
                      | string
                      | {
                          readonly kind: string;
                          readonly name: string;
                          readonly value?: undefined | string;
                          readonly verb?: undefined | string;
                        }
                      | {
                          readonly kind: string;
                          readonly role: string;
                          readonly header: string;
                          readonly unit?: undefined | string;
                        }
                      | { readonly kind: string; readonly text: string; readonly otherwise: string }
                    )[];
                  }
              )[];
        };
    readonly crossCheck?:
      | undefined
      | {
          readonly agrees: boolean;
          readonly solvedDowntimePerYear: ConfidenceInterval;
          readonly simulatedDowntimePerYear: ConfidenceInterval;
          readonly text: string;
          readonly parts?:
            | undefined
            | readonly (
                | string
                | {
                    readonly kind: string;
                    readonly name: string;
                    readonly value?: undefined | string;
                    readonly verb?: undefined | string;
                  }
                | {
                    readonly kind: string;
                    readonly role: string;
                    readonly header: string;
                    readonly unit?: undefined | string;
                  }
                | { readonly kind: string; readonly text: string; readonly otherwise: string }
                | {
                    readonly kind: string;
                    readonly parts: readonly (
                      | string
                      | {
                          readonly kind: string;
                          readonly name: string;
                          readonly value?: undefined | string;
                          readonly verb?: undefined | string;
                        }
                      | {
                          readonly kind: string;
                          readonly role: string;
                          readonly header: string;
                          readonly unit?: undefined | string;
                        }
                      | { readonly kind: string; readonly text: string; readonly otherwise: string }
                    )[];
                  }
              )[];
        };
  };
  readonly options: readonly {
    readonly id: string;
    readonly architecture: string;
    readonly nodes: number;
    readonly repairContract: null | string;
    readonly settings: null | string;
    readonly copies: number;
    readonly strategy: string;
    readonly feasible: boolean;
    readonly unclear: boolean;
    readonly why: readonly string[];
    readonly infrastructure: number;
    readonly outageCost: null | ConfidenceInterval;
    readonly credits: null | ConfidenceInterval;
    readonly dataLossCost: null | number;
    readonly total: ConfidenceInterval;
    readonly unavailability: ConfidenceInterval;
    readonly downtimePerYear: ConfidenceInterval;
    readonly method: string;
    readonly underLoad: null | {
      readonly utilisation: number;
      readonly latencyP99: null | number;
      readonly oneLost: null | { readonly utilisation: number; readonly latencyP99: null | number };
    };
    readonly rto: null | string;
    readonly rpo: null | string;
    readonly kept: null | ConfidenceInterval;
    readonly badYear: null | {
      readonly downtime: ConfidenceInterval;
      readonly outageCost: null | ConfidenceInterval;
      readonly total: null | ConfidenceInterval;
      readonly simulatedYears: number;
    };
    readonly warnings: readonly {
      readonly code: string;
      readonly text: string;
      readonly parts?:
        | undefined
        | readonly (
            | string
            | {
                readonly kind: string;
                readonly name: string;
                readonly value?: undefined | string;
                readonly verb?: undefined | string;
              }
            | {
                readonly kind: string;
                readonly role: string;
                readonly header: string;
                readonly unit?: undefined | string;
              }
            | { readonly kind: string; readonly text: string; readonly otherwise: string }
            | {
                readonly kind: string;
                readonly parts: readonly (
                  | string
                  | {
                      readonly kind: string;
                      readonly name: string;
                      readonly value?: undefined | string;
                      readonly verb?: undefined | string;
                    }
                  | {
                      readonly kind: string;
                      readonly role: string;
                      readonly header: string;
                      readonly unit?: undefined | string;
                    }
                  | { readonly kind: string; readonly text: string; readonly otherwise: string }
                )[];
              }
          )[];
      readonly field?: undefined | string;
    }[];
    readonly is: readonly string[];
    readonly changes: null | readonly string[];
    readonly objectives: readonly {
      readonly name: string;
      readonly asked: string;
      readonly got: string;
      readonly verdict: string;
      readonly limit?: undefined | string;
      readonly share?: undefined | string;
      readonly lostPlace?: undefined | string;
    }[];
    readonly nines: ConfidenceInterval;
    readonly downtimeByPhase: { readonly [key: string]: ConfidenceInterval };
    readonly downtimeByOrigin: { readonly [key: string]: ConfidenceInterval };
    readonly practices?: undefined | readonly string[];
    readonly fewObservations?: undefined | string;
    readonly siteLossCost?: undefined | number;
    readonly solver?: undefined | string;
    readonly fallback?: undefined | string;
    readonly gpuJob?:
      | undefined
      | {
          readonly gpus: number;
          readonly gpusPerServer: number;
          readonly servers: number;
          readonly spares: number;
          readonly waitingShare: number;
          readonly usefulShare?: undefined | null | number;
          readonly costPerUsefulGpuHour?: undefined | null | number;
          readonly hasBadWeeks?: undefined | boolean;
          readonly inputs?:
            | undefined
            | {
                readonly serverPrice: null | number;
                readonly serverMtbf: null | number;
                readonly repairEvery: null | number;
                readonly repairTime: null | number;
                readonly checkpointPause: number;
                readonly restartTime: number;
              };
        };
    readonly safeguards?:
      | undefined
      | {
          readonly required: boolean;
          readonly included: readonly { readonly name: string; readonly text: string; readonly added: boolean }[];
          readonly waived: readonly { readonly name: string; readonly risk: string }[];
        };
  }[];
  readonly todayUnfit: null | string;
  readonly obstacle: null | {
    readonly excludes: readonly { readonly objective: string; readonly candidates: number; readonly unclear: number }[];
    readonly relaxations: readonly {
      readonly after?: undefined | Recursive;
      readonly objective: string;
      readonly value: number;
      readonly to: string;
      readonly text: string;
      readonly of?: undefined | string;
      readonly distance?: undefined | number;
    }[];
    readonly searchEnd: null | string;
    readonly text: string;
    readonly waiver?: undefined | { readonly safeguard: string; readonly to: string; readonly text: string };
    readonly ifStateless?:
      | undefined
      | {
          readonly to: string;
          readonly text: string;
          readonly parts?:
            | undefined
            | readonly (
                | string
                | {
                    readonly kind: string;
                    readonly name: string;
                    readonly value?: undefined | string;
                    readonly verb?: undefined | string;
                  }
                | {
                    readonly kind: string;
                    readonly role: string;
                    readonly header: string;
                    readonly unit?: undefined | string;
                  }
                | { readonly kind: string; readonly text: string; readonly otherwise: string }
                | {
                    readonly kind: string;
                    readonly parts: readonly (
                      | string
                      | {
                          readonly kind: string;
                          readonly name: string;
                          readonly value?: undefined | string;
                          readonly verb?: undefined | string;
                        }
                      | {
                          readonly kind: string;
                          readonly role: string;
                          readonly header: string;
                          readonly unit?: undefined | string;
                        }
                      | { readonly kind: string; readonly text: string; readonly otherwise: string }
                    )[];
                  }
              )[];
        };
    readonly platformLimits?: undefined | readonly string[];
    readonly parts?:
      | undefined
      | readonly (
          | string
          | {
              readonly kind: string;
              readonly name: string;
              readonly value?: undefined | string;
              readonly verb?: undefined | string;
            }
          | {
              readonly kind: string;
              readonly role: string;
              readonly header: string;
              readonly unit?: undefined | string;
            }
          | { readonly kind: string; readonly text: string; readonly otherwise: string }
          | {
              readonly kind: string;
              readonly parts: readonly (
                | string
                | {
                    readonly kind: string;
                    readonly name: string;
                    readonly value?: undefined | string;
                    readonly verb?: undefined | string;
                  }
                | {
                    readonly kind: string;
                    readonly role: string;
                    readonly header: string;
                    readonly unit?: undefined | string;
                  }
                | { readonly kind: string; readonly text: string; readonly otherwise: string }
              )[];
            }
        )[];
  };
  readonly candidates: readonly {
    readonly id: string;
    readonly architecture: string;
    readonly nodes: number;
    readonly repairContract: null | string;
    readonly settings: null | string;
    readonly copies: number;
    readonly strategy: string;
    readonly feasible: boolean;
    readonly unclear: boolean;
    readonly why: readonly string[];
    readonly infrastructure: number;
    readonly outageCost: null | ConfidenceInterval;
    readonly credits: null | ConfidenceInterval;
    readonly dataLossCost: null | number;
    readonly total: ConfidenceInterval;
    readonly unavailability: ConfidenceInterval;
    readonly downtimePerYear: ConfidenceInterval;
    readonly method: string;
    readonly underLoad: null | {
      readonly utilisation: number;
      readonly latencyP99: null | number;
      readonly oneLost: null | { readonly utilisation: number; readonly latencyP99: null | number };
    };
    readonly rto: null | string;
    readonly rpo: null | string;
    readonly kept: null | ConfidenceInterval;
    readonly badYear: null | {
      readonly downtime: ConfidenceInterval;
      readonly outageCost: null | ConfidenceInterval;
      readonly total: null | ConfidenceInterval;
      readonly simulatedYears: number;
    };
    readonly warnings: readonly {
      readonly code: string;
      readonly text: string;
      readonly parts?:
        | undefined
        | readonly (
            | string
            | {
                readonly kind: string;
                readonly name: string;
                readonly value?: undefined | string;
                readonly verb?: undefined | string;
              }
            | {
                readonly kind: string;
                readonly role: string;
                readonly header: string;
                readonly unit?: undefined | string;
              }
            | { readonly kind: string; readonly text: string; readonly otherwise: string }
            | {
                readonly kind: string;
                readonly parts: readonly (
                  | string
                  | {
                      readonly kind: string;
                      readonly name: string;
                      readonly value?: undefined | string;
                      readonly verb?: undefined | string;
                    }
                  | {
                      readonly kind: string;
                      readonly role: string;
                      readonly header: string;
                      readonly unit?: undefined | string;
                    }
                  | { readonly kind: string; readonly text: string; readonly otherwise: string }
                )[];
              }
          )[];
      readonly field?: undefined | string;
    }[];
    readonly practices?: undefined | readonly string[];
    readonly fewObservations?: undefined | string;
    readonly siteLossCost?: undefined | number;
    readonly solver?: undefined | string;
    readonly fallback?: undefined | string;
    readonly gpuJob?:
      | undefined
      | {
          readonly gpus: number;
          readonly gpusPerServer: number;
          readonly servers: number;
          readonly spares: number;
          readonly waitingShare: number;
          readonly usefulShare?: undefined | null | number;
          readonly costPerUsefulGpuHour?: undefined | null | number;
          readonly hasBadWeeks?: undefined | boolean;
          readonly inputs?:
            | undefined
            | {
                readonly serverPrice: null | number;
                readonly serverMtbf: null | number;
                readonly repairEvery: null | number;
                readonly repairTime: null | number;
                readonly checkpointPause: number;
                readonly restartTime: number;
              };
        };
    readonly safeguards?:
      | undefined
      | {
          readonly required: boolean;
          readonly included: readonly { readonly name: string; readonly text: string; readonly added: boolean }[];
          readonly waived: readonly { readonly name: string; readonly risk: string }[];
        };
  }[];
  readonly search: null | {
    readonly candidates: number;
    readonly excluded: number;
    readonly untold: number;
    readonly confidence: number;
    readonly replications: number;
    readonly years: number;
  };
  readonly pareto: readonly string[];
  readonly unfit: readonly { readonly architecture: string; readonly why: string }[];
  readonly notes: readonly string[];
  readonly assumed: null | string;
  readonly assumptions: readonly {
    readonly what: string;
    readonly value: string;
    readonly grade: string;
    readonly source: string;
    readonly kind?: undefined | string;
    readonly derived?: undefined | boolean;
  }[];
  readonly release?: undefined | string;
  readonly failureTable?:
    | undefined
    | readonly {
        readonly cause: string;
        readonly class: string;
        readonly perYear: null | number;
        readonly share: number;
        readonly recoveryTime: null | number;
        readonly dataLoss: null | number;
        readonly verdict: null | string;
        readonly subject?: undefined | string;
        readonly unknown?: undefined | readonly string[];
        readonly rto?: undefined | { readonly target: number; readonly verdict: string };
        readonly rpo?: undefined | { readonly target: number; readonly verdict: string };
        readonly wouldMiss?: undefined | readonly string[];
      }[];
  readonly environment?:
    | undefined
    | {
        readonly name: string;
        readonly isIncluded: boolean;
        readonly isSpecified: boolean;
        readonly downtimePerYear: number;
        readonly causes: readonly {
          readonly cause: string;
          readonly downtimePerYear: number;
          readonly share: number;
        }[];
        readonly text: string;
      };
  readonly measures?:
    | undefined
    | {
        readonly rows: readonly {
          readonly measure: string;
          readonly label: string;
          readonly costPerYear: number;
          readonly downtimeSavedPerYear: number;
          readonly isChosen: boolean;
          readonly scope?: undefined | string;
        }[];
        readonly conclusion: null | string;
      };
  readonly backupProtection?:
    | undefined
    | {
        readonly text: string;
        readonly options: readonly {
          readonly retention: number;
          readonly immutableRetention: null | number;
          readonly isCurrent: boolean;
          readonly isRecommended: boolean;
          readonly cost: number;
          readonly noCleanCopy: number;
          readonly expectedLoss: null | number;
        }[];
        readonly threats: {
          readonly retention: number;
          readonly immutableRetention: null | number;
          readonly ransomware?:
            | undefined
            | {
                readonly incidentsPerYear: number;
                readonly noCleanCopy: {
                  readonly perIncident: number;
                  readonly retentionTooShort: number;
                  readonly inPeriod: number;
                  readonly period: number;
                };
                readonly recoveryPoint: null | { readonly mean: number; readonly p95: number };
                readonly meanDowntime: number;
                readonly expectedLoss: {
                  readonly downtime: null | number;
                  readonly lostWrites: null | number;
                  readonly allData: null | number;
                  readonly total: null | number;
                };
              };
          readonly silentCorruption?:
            | undefined
            | {
                readonly incidentsPerYear: number;
                readonly noCleanCopy: {
                  readonly perIncident: number;
                  readonly retentionTooShort: number;
                  readonly inPeriod: number;
                  readonly period: number;
                };
                readonly recoveryPoint: null | { readonly mean: number; readonly p95: number };
                readonly meanDowntime: number;
                readonly expectedLoss: {
                  readonly downtime: null | number;
                  readonly lostWrites: null | number;
                  readonly allData: null | number;
                  readonly total: null | number;
                };
              };
        };
        readonly wouldChangeIf: readonly {
          readonly input: string;
          readonly direction: string;
          readonly value: number;
          readonly text: string;
        }[];
      };
  readonly hazards?: undefined | readonly string[];
  readonly notCovered?:
    | undefined
    | readonly {
        readonly class: string;
        readonly label: string;
        readonly extraCostPerYear: null | number;
        readonly plusTraffic: boolean;
        readonly coveredBy: null | string;
        readonly isEstimate: boolean;
        readonly text: string;
        readonly design?:
          | undefined
          | {
              readonly id: string;
              readonly name: string;
              readonly infrastructure: number;
              readonly downtimePerYear: number;
              readonly total: number;
              readonly rto: null | number;
              readonly takesForGranted: readonly string[];
              readonly serverFailure?:
                | undefined
                | {
                    readonly recoveryTime: null | number;
                    readonly dataLoss: null | number;
                    readonly verdict: null | string;
                    readonly share?: undefined | number;
                    readonly shareOfYears?: undefined | number;
                    readonly missReason?: undefined | string;
                  };
              readonly disasterRecovery?:
                | undefined
                | {
                    readonly lostPlace: string;
                    readonly strategy: string;
                    readonly place: null | string;
                    readonly isAutomatic: boolean;
                    readonly share: number;
                    readonly recoveryTime: null | number;
                    readonly dataLoss: null | number;
                    readonly verdict: null | string;
                    readonly replica?: undefined | string;
                    readonly survivorsStop?: undefined | boolean;
                    readonly assumesThirdSite?: undefined | boolean;
                    readonly slowLink?:
                      | undefined
                      | {
                          readonly bitsPerSecond: number;
                          readonly averageBitsPerSecond: number;
                          readonly delay: null | number;
                        };
                    readonly steps?: undefined | readonly { readonly name: string; readonly seconds: number }[];
                    readonly data?:
                      | undefined
                      | {
                          readonly size: number;
                          readonly isSizeAssumed: boolean;
                          readonly restoreRate: number;
                          readonly isRateAssumed: boolean;
                        };
                    readonly link?:
                      | undefined
                      | {
                          readonly averageBitsPerSecond: number;
                          readonly bitsPerSecond: number;
                          readonly firstCopyTime: number;
                        };
                    readonly missReason?: undefined | string;
                    readonly costPerLoss?: undefined | number;
                    readonly meanTime?: undefined | number;
                    readonly yearsBetweenLosses?: undefined | number;
                  };
              readonly title?: undefined | string;
              readonly strategy?: undefined | string;
              readonly messages?:
                | undefined
                | readonly {
                    readonly text: string;
                    readonly parts?:
                      | undefined
                      | readonly (
                          | string
                          | {
                              readonly kind: string;
                              readonly name: string;
                              readonly value?: undefined | string;
                              readonly verb?: undefined | string;
                            }
                          | {
                              readonly kind: string;
                              readonly role: string;
                              readonly header: string;
                              readonly unit?: undefined | string;
                            }
                          | { readonly kind: string; readonly text: string; readonly otherwise: string }
                          | {
                              readonly kind: string;
                              readonly parts: readonly (
                                | string
                                | {
                                    readonly kind: string;
                                    readonly name: string;
                                    readonly value?: undefined | string;
                                    readonly verb?: undefined | string;
                                  }
                                | {
                                    readonly kind: string;
                                    readonly role: string;
                                    readonly header: string;
                                    readonly unit?: undefined | string;
                                  }
                                | { readonly kind: string; readonly text: string; readonly otherwise: string }
                              )[];
                            }
                        )[];
                  }[];
            };
      }[];
  readonly comparison?:
    | undefined
    | {
        readonly targets: readonly { readonly objective: string; readonly label: string }[];
        readonly rows: readonly {
          readonly id: string;
          readonly architecture: string;
          readonly nodes: number;
          readonly repairContract: null | string;
          readonly settings: null | string;
          readonly copies: number;
          readonly strategy: string;
          readonly infrastructure: number;
          readonly outageCost: null | ConfidenceInterval;
          readonly credits: null | ConfidenceInterval;
          readonly dataLossCost: null | number;
          readonly isBestOfStrategy: boolean;
          readonly isBaselineOnly: boolean;
          readonly total: ConfidenceInterval;
          readonly downtimePerYear: ConfidenceInterval;
          readonly environmentDowntimePerYear: number;
          readonly verdicts: { readonly [key: string]: null | string };
          readonly serverFailure?:
            | undefined
            | {
                readonly recoveryTime: null | number;
                readonly dataLoss: null | number;
                readonly verdict: null | string;
                readonly share?: undefined | number;
                readonly shareOfYears?: undefined | number;
                readonly missReason?: undefined | string;
              };
          readonly disasterRecovery?:
            | undefined
            | {
                readonly lostPlace: string;
                readonly strategy: string;
                readonly place: null | string;
                readonly isAutomatic: boolean;
                readonly share: number;
                readonly recoveryTime: null | number;
                readonly dataLoss: null | number;
                readonly verdict: null | string;
                readonly replica?: undefined | string;
                readonly survivorsStop?: undefined | boolean;
                readonly assumesThirdSite?: undefined | boolean;
                readonly slowLink?:
                  | undefined
                  | {
                      readonly bitsPerSecond: number;
                      readonly averageBitsPerSecond: number;
                      readonly delay: null | number;
                    };
                readonly steps?: undefined | readonly { readonly name: string; readonly seconds: number }[];
                readonly data?:
                  | undefined
                  | {
                      readonly size: number;
                      readonly isSizeAssumed: boolean;
                      readonly restoreRate: number;
                      readonly isRateAssumed: boolean;
                    };
                readonly link?:
                  | undefined
                  | {
                      readonly averageBitsPerSecond: number;
                      readonly bitsPerSecond: number;
                      readonly firstCopyTime: number;
                    };
                readonly missReason?: undefined | string;
                readonly costPerLoss?: undefined | number;
                readonly meanTime?: undefined | number;
                readonly yearsBetweenLosses?: undefined | number;
              };
          readonly practices?: undefined | readonly string[];
          readonly siteLossCost?: undefined | number;
          readonly mainCause?: undefined | { readonly cause: string; readonly share: number };
          readonly missReasons?: undefined | { readonly [key: string]: string };
        }[];
        readonly recoveryTargets?:
          | undefined
          | {
              readonly serverFailure: { readonly rto: null | number; readonly rpo: null | number };
              readonly siteLoss: { readonly rto: null | number; readonly rpo: null | number };
            };
      };
  readonly map?:
    | undefined
    | {
        readonly rtos: readonly (null | number)[];
        readonly rtoOf: null | string;
        readonly downtimeCostsPerHour: readonly number[];
        readonly designs: readonly {
          readonly id: string;
          readonly architecture: string;
          readonly nodes: number;
          readonly repairContract: null | string;
          readonly settings: null | string;
          readonly copies: number;
          readonly strategy: string;
          readonly infrastructure: number;
          readonly practices?: undefined | readonly string[];
          readonly recovery?: undefined | string;
          readonly risks?: undefined | readonly string[];
        }[];
        readonly cells: readonly (readonly (null | number)[])[];
        readonly own: { readonly row: number; readonly column: number };
        readonly rpos?: undefined | readonly (null | number)[];
        readonly rpoOf?: undefined | null | string;
        readonly lostPlace?: undefined | string;
      };
  readonly mapOmitted?: undefined | string;
  readonly warnings?:
    | undefined
    | readonly {
        readonly code: string;
        readonly text: string;
        readonly parts?:
          | undefined
          | readonly (
              | string
              | {
                  readonly kind: string;
                  readonly name: string;
                  readonly value?: undefined | string;
                  readonly verb?: undefined | string;
                }
              | {
                  readonly kind: string;
                  readonly role: string;
                  readonly header: string;
                  readonly unit?: undefined | string;
                }
              | { readonly kind: string; readonly text: string; readonly otherwise: string }
              | {
                  readonly kind: string;
                  readonly parts: readonly (
                    | string
                    | {
                        readonly kind: string;
                        readonly name: string;
                        readonly value?: undefined | string;
                        readonly verb?: undefined | string;
                      }
                    | {
                        readonly kind: string;
                        readonly role: string;
                        readonly header: string;
                        readonly unit?: undefined | string;
                      }
                    | { readonly kind: string; readonly text: string; readonly otherwise: string }
                  )[];
                }
            )[];
        readonly field?: undefined | string;
      }[];
  readonly defaultCounts?: undefined | { readonly quantities: number; readonly estimates: number };
}

interface Recursive {
  readonly after?: undefined | Recursive;
  readonly objective: string;
  readonly value: number;
  readonly to: string;
  readonly text: string;
  readonly of?: undefined | string;
  readonly distance?: undefined | number;
}

interface StackPlanResult {
  readonly scope: string;
  readonly assessment: null | {
    readonly scope: string;
    readonly environment: string;
    readonly downtimePerYear: {
      readonly cluster: number;
      readonly infrastructure: number;
      readonly production: number;
    };
    readonly intervals: {
      readonly cluster: { readonly low: number; readonly high: number };
      readonly infrastructure: { readonly low: number; readonly high: number };
      readonly production: { readonly low: number; readonly high: number };
    };
    readonly causes: readonly { readonly cause: string; readonly scope: string; readonly downtimePerYear: number }[];
    readonly annualCost: number;
    readonly infrastructureCost: number;
    readonly currency: string;
    readonly targets: readonly {
      readonly name: string;
      readonly asked: string;
      readonly got: string;
      readonly verdict: string;
      readonly verdicts: { readonly cluster: string; readonly infrastructure: string; readonly production: string };
      readonly limit?: undefined | string;
      readonly share?: undefined | string;
      readonly lostPlace?: undefined | string;
      readonly service?: undefined | string;
      readonly clusterOnlyIn?: undefined | readonly string[];
    }[];
  };
  readonly seed: string;
  readonly currency: string;
  readonly asked: { readonly [key: string]: unknown };
  readonly minimizes: string;
  readonly budget: null | number;
  readonly today: {
    readonly singlePoints: readonly (
      | { readonly service: string; readonly faults: readonly string[] }
      | { readonly site: string; readonly services: readonly string[] }
    )[];
    readonly seen: readonly string[];
    readonly changes: readonly string[];
    readonly extraCost: number;
    readonly downtimePerYear: number;
    readonly loss: null | number;
    readonly infrastructure: number;
    readonly totalCost: number;
    readonly availability: number;
    readonly targets: readonly {
      readonly service: null | string;
      readonly objective: string;
      readonly target: number;
      readonly result: number;
      readonly required: number;
      readonly met: boolean;
      readonly unmet?:
        | undefined
        | { readonly isInconclusive: boolean; readonly got: string; readonly lostPlace?: undefined | string };
    }[];
    readonly meetsTargets: boolean;
    readonly services: {
      readonly [key: string]: {
        readonly kind: string;
        readonly understood: string;
        readonly nodes: number;
        readonly dependsOn: readonly {
          readonly of: readonly string[];
          readonly need: number;
          readonly hard: boolean;
          readonly failover?: undefined | number;
          readonly failoverSuccess?: undefined | number;
          readonly recoveryTime?: undefined | number;
        }[];
        readonly count: number;
        readonly impact: number;
        readonly downtimePerYear: number;
        readonly loss: number;
        readonly infrastructure: number;
        readonly pool?: undefined | string;
        readonly managed?:
          | undefined
          | {
              readonly name: string;
              readonly title: string;
              readonly scope: string;
              readonly sites: readonly string[];
              readonly basis: string;
              readonly sla: null | number;
              readonly slaSource: null | string;
              readonly failoverTime: null | number;
              readonly instances: number;
              readonly size: null | string;
            };
      };
    };
    readonly failureDomains?:
      | undefined
      | readonly {
          readonly name: string;
          readonly kind: string;
          readonly in: readonly string[];
          readonly services: readonly string[];
          readonly wouldSave: null | number;
          readonly hosts?: undefined | number;
        }[];
  };
  readonly recommendation: null | {
    readonly singlePoints: readonly (
      | { readonly service: string; readonly faults: readonly string[] }
      | { readonly site: string; readonly services: readonly string[] }
    )[];
    readonly seen: readonly string[];
    readonly changes: readonly string[];
    readonly extraCost: number;
    readonly downtimePerYear: number;
    readonly loss: null | number;
    readonly infrastructure: number;
    readonly totalCost: number;
    readonly availability: number;
    readonly targets: readonly {
      readonly service: null | string;
      readonly objective: string;
      readonly target: number;
      readonly result: number;
      readonly required: number;
      readonly met: boolean;
      readonly unmet?:
        | undefined
        | { readonly isInconclusive: boolean; readonly got: string; readonly lostPlace?: undefined | string };
    }[];
    readonly meetsTargets: boolean;
    readonly services: {
      readonly [key: string]: {
        readonly kind: string;
        readonly understood: string;
        readonly nodes: number;
        readonly dependsOn: readonly {
          readonly of: readonly string[];
          readonly need: number;
          readonly hard: boolean;
          readonly failover?: undefined | number;
          readonly failoverSuccess?: undefined | number;
          readonly recoveryTime?: undefined | number;
        }[];
        readonly count: number;
        readonly impact: number;
        readonly downtimePerYear: number;
        readonly loss: number;
        readonly infrastructure: number;
        readonly pool?: undefined | string;
        readonly managed?:
          | undefined
          | {
              readonly name: string;
              readonly title: string;
              readonly scope: string;
              readonly sites: readonly string[];
              readonly basis: string;
              readonly sla: null | number;
              readonly slaSource: null | string;
              readonly failoverTime: null | number;
              readonly instances: number;
              readonly size: null | string;
            };
      };
    };
    readonly scenario: { readonly [key: string]: unknown };
    readonly purchases: readonly {
      readonly for: null | string;
      readonly what: string;
      readonly quantity: number;
      readonly each: number;
      readonly every: number;
      readonly perYear: number;
    }[];
    readonly wouldChangeIf: readonly {
      readonly input: string;
      readonly of: null | string;
      readonly direction: string;
      readonly value: number;
      readonly instead: null | readonly string[];
      readonly text: string;
    }[];
    readonly failureDomains?:
      | undefined
      | readonly {
          readonly name: string;
          readonly kind: string;
          readonly in: readonly string[];
          readonly services: readonly string[];
          readonly wouldSave: null | number;
          readonly hosts?: undefined | number;
        }[];
  };
  readonly closest: null | {
    readonly singlePoints: readonly (
      | { readonly service: string; readonly faults: readonly string[] }
      | { readonly site: string; readonly services: readonly string[] }
    )[];
    readonly seen: readonly string[];
    readonly changes: readonly string[];
    readonly extraCost: number;
    readonly downtimePerYear: number;
    readonly loss: null | number;
    readonly infrastructure: number;
    readonly totalCost: number;
    readonly availability: number;
    readonly targets: readonly {
      readonly service: null | string;
      readonly objective: string;
      readonly target: number;
      readonly result: number;
      readonly required: number;
      readonly met: boolean;
      readonly unmet?:
        | undefined
        | { readonly isInconclusive: boolean; readonly got: string; readonly lostPlace?: undefined | string };
    }[];
    readonly meetsTargets: boolean;
    readonly services: {
      readonly [key: string]: {
        readonly kind: string;
        readonly understood: string;
        readonly nodes: number;
        readonly dependsOn: readonly {
          readonly of: readonly string[];
          readonly need: number;
          readonly hard: boolean;
          readonly failover?: undefined | number;
          readonly failoverSuccess?: undefined | number;
          readonly recoveryTime?: undefined | number;
        }[];
        readonly count: number;
        readonly impact: number;
        readonly downtimePerYear: number;
        readonly loss: number;
        readonly infrastructure: number;
        readonly pool?: undefined | string;
        readonly managed?:
          | undefined
          | {
              readonly name: string;
              readonly title: string;
              readonly scope: string;
              readonly sites: readonly string[];
              readonly basis: string;
              readonly sla: null | number;
              readonly slaSource: null | string;
              readonly failoverTime: null | number;
              readonly instances: number;
              readonly size: null | string;
            };
      };
    };
    readonly failureDomains?:
      | undefined
      | readonly {
          readonly name: string;
          readonly kind: string;
          readonly in: readonly string[];
          readonly services: readonly string[];
          readonly wouldSave: null | number;
          readonly hosts?: undefined | number;
        }[];
  };
  readonly alternatives: readonly {
    readonly changes: readonly string[];
    readonly extraCost: number;
    readonly downtimePerYear: number;
    readonly loss: null | number;
    readonly infrastructure: number;
    readonly totalCost: number;
    readonly availability: number;
    readonly targets: readonly {
      readonly service: null | string;
      readonly objective: string;
      readonly target: number;
      readonly result: number;
      readonly required: number;
      readonly met: boolean;
      readonly unmet?:
        | undefined
        | { readonly isInconclusive: boolean; readonly got: string; readonly lostPlace?: undefined | string };
    }[];
    readonly meetsTargets: boolean;
    readonly is: readonly string[];
  }[];
  readonly changes: readonly {
    readonly id: string;
    readonly name: string;
    readonly subject: null | string;
    readonly source: string;
    readonly extraCost: number;
    readonly downtimeRemoved: number;
    readonly lossAvoided: null | number;
    readonly recommended: boolean;
    readonly notes: readonly string[];
    readonly settings?:
      | undefined
      | readonly { readonly key: string; readonly label: string; readonly before: string; readonly after: string }[];
  }[];
  readonly front: readonly {
    readonly changes: readonly string[];
    readonly extraCost: number;
    readonly downtimePerYear: number;
    readonly loss: null | number;
  }[];
  readonly search: { readonly isExhaustive: boolean; readonly evaluated: number };
  readonly notCountedPerYear: number;
  readonly formatVersion: string;
  readonly scenario: string;
  readonly warnings: readonly {
    readonly code: string;
    readonly text: string;
    readonly parts?:
      | undefined
      | readonly (
          | string
          | {
              readonly kind: string;
              readonly name: string;
              readonly value?: undefined | string;
              readonly verb?: undefined | string;
            }
          | {
              readonly kind: string;
              readonly role: string;
              readonly header: string;
              readonly unit?: undefined | string;
            }
          | { readonly kind: string; readonly text: string; readonly otherwise: string }
          | {
              readonly kind: string;
              readonly parts: readonly (
                | string
                | {
                    readonly kind: string;
                    readonly name: string;
                    readonly value?: undefined | string;
                    readonly verb?: undefined | string;
                  }
                | {
                    readonly kind: string;
                    readonly role: string;
                    readonly header: string;
                    readonly unit?: undefined | string;
                  }
                | { readonly kind: string; readonly text: string; readonly otherwise: string }
              )[];
            }
        )[];
    readonly field?: undefined | string;
  }[];
  readonly notes: readonly string[];
  readonly assumptions: readonly {
    readonly what: string;
    readonly value: string;
    readonly grade: string;
    readonly source: string;
    readonly kind?: undefined | string;
    readonly derived?: undefined | boolean;
  }[];
  readonly measures?:
    | undefined
    | {
        readonly rows: readonly {
          readonly measure: string;
          readonly label: string;
          readonly costPerYear: number;
          readonly downtimeSavedPerYear: number;
          readonly isChosen: boolean;
          readonly scope?: undefined | string;
        }[];
        readonly conclusion: null | string;
      };
  readonly isSimulated?: undefined | boolean;
  readonly purchase?:
    | undefined
    | {
        readonly model: string;
        readonly hosts: number;
        readonly minimumHosts: number;
        readonly ownedHosts: number;
        readonly basis: string;
        readonly limit: null | string;
        readonly utilization: { readonly [key: string]: number };
        readonly currency: string;
        readonly growth: number;
        readonly horizon: number;
        readonly delivery: number;
        readonly orderEvery: number;
        readonly orders: readonly {
          readonly after: number;
          readonly date: null | string;
          readonly arrivesAfter: number;
          readonly hosts: number;
          readonly totalHosts: number;
          readonly cost: number;
        }[];
        readonly totalCost: number;
        readonly sizes: readonly {
          readonly spares: number;
          readonly hosts: number;
          readonly price: number;
          readonly costPerYear: number;
          readonly downtimePerYear: number;
          readonly hostDowntimePerYear: number;
          readonly maintenanceDowntimePerYear: number;
          readonly downtimeCostPerYear: null | number;
          readonly meetsTarget: null | boolean;
          readonly paysAbovePerMinute: null | number;
        }[];
        readonly quotes: readonly {
          readonly name: string;
          readonly hosts: number;
          readonly limit: null | string;
          readonly hostsNow: number;
          readonly hardware: number;
          readonly licensesPerYear: number;
          readonly totalCost: number;
          readonly downtimePerYear: number;
          readonly downtimeCostPerYear: null | number;
          readonly vendor?: undefined | string;
          readonly isRented?: undefined | boolean;
          readonly isLimitedByPods?: undefined | boolean;
        }[];
        readonly otherGrowth: readonly {
          readonly growth: number;
          readonly hostsNow: number;
          readonly nextOrderAfter: null | number;
          readonly finalHosts: number;
          readonly totalCost: number;
        }[];
        readonly demandUnit: string;
        readonly series: readonly {
          readonly after: number;
          readonly date: null | string;
          readonly demand: number;
          readonly usable: number;
          readonly hosts: number;
        }[];
        readonly billOfMaterials: readonly {
          readonly after: number;
          readonly date: null | string;
          readonly item: string;
          readonly kind: string;
          readonly quantity: number;
          readonly unitPrice: number;
          readonly years: null | number;
          readonly cost: number;
        }[];
        readonly vendor?: undefined | string;
        readonly isRented?: undefined | boolean;
        readonly host?:
          | undefined
          | {
              readonly cores: number;
              readonly memoryBytes: number;
              readonly gpus: number;
              readonly storageBytes: number;
            };
        readonly hostsForGrowth?: undefined | number;
        readonly hostsToRebuild?: undefined | number;
        readonly needs?:
          | undefined
          | readonly {
              readonly resource: string;
              readonly unit: string;
              readonly demand: number;
              readonly size: number;
              readonly usableShare: number;
              readonly overcommit: number;
              readonly maxUtilization: number;
              readonly hosts: number;
            }[];
        readonly spares?: undefined | number;
        readonly isLimitedByPods?: undefined | boolean;
        readonly zoneLossUtilization?: undefined | { readonly [key: string]: number };
        readonly designs?:
          | undefined
          | readonly {
              readonly kind: string;
              readonly product: null | string;
              readonly model: string;
              readonly hosts: number;
              readonly zones: number;
              readonly hasWitness: boolean;
              readonly arrays: number;
              readonly arrayPrice: null | number;
              readonly price: number;
              readonly totalCost: number;
              readonly afterDiskFailure: string;
              readonly workloadsPerHost: number;
              readonly failureTable: readonly {
                readonly cause: string;
                readonly class: string;
                readonly perYear: null | number;
                readonly share: number;
                readonly recoveryTime: null | number;
                readonly dataLoss: null | number;
                readonly verdict: null | string;
                readonly subject?: undefined | string;
                readonly unknown?: undefined | readonly string[];
                readonly rto?: undefined | { readonly target: number; readonly verdict: string };
                readonly rpo?: undefined | { readonly target: number; readonly verdict: string };
                readonly wouldMiss?: undefined | readonly string[];
              }[];
              readonly verdict: null | string;
              readonly isEligible: boolean;
              readonly withoutRebuild?: undefined | { readonly hosts: number; readonly price: number };
            }[];
        readonly arrayBreakEven?:
          | undefined
          | { readonly price: number; readonly array: number; readonly rival: number };
        readonly isHostAssumed?: undefined | boolean;
        readonly leavesOut?: undefined | readonly string[];
      };
  readonly hosts?:
    | undefined
    | {
        readonly formatVersion: string;
        readonly scenario: string;
        readonly read: readonly string[];
        readonly clusters: readonly {
          readonly name: string;
          readonly workloads: {
            readonly count: number;
            readonly cores: number;
            readonly memoryBytes: number;
            readonly gpus: number;
            readonly storageBytes: number;
          };
          readonly hosts: {
            readonly count: number;
            readonly cores: number;
            readonly memoryBytes: number;
            readonly gpus: number;
            readonly storageBytes: number;
          };
          readonly licenses: null | number;
          readonly today: null | {
            readonly hasSpare: boolean;
            readonly hostsNeeded: null | number;
            readonly limit: null | string;
            readonly utilization: { readonly [key: string]: number };
            readonly lastsFor: null | number;
            readonly lastsUntil: null | string;
            readonly roomToGrow: null | number;
            readonly isLimitedByPods?: undefined | boolean;
            readonly canRebuild?: undefined | boolean;
            readonly density?:
              | undefined
              | {
                  readonly vcpusPerCore: number;
                  readonly hosts: number;
                  readonly assumed: number;
                  readonly afterMargins: number;
                  readonly assumedHosts: number;
                };
          };
          readonly room?:
            | undefined
            | {
                readonly vcpus: number;
                readonly memoryBytes: number;
                readonly gpus: number;
                readonly storage?:
                  | undefined
                  | {
                      readonly bytes: number;
                      readonly bytesWithAllHosts: number;
                      readonly bytesBeforeReserves: number;
                      readonly canRebuild: boolean;
                    };
              };
          readonly purchase?:
            | undefined
            | {
                readonly model: string;
                readonly hosts: number;
                readonly minimumHosts: number;
                readonly ownedHosts: number;
                readonly basis: string;
                readonly limit: null | string;
                readonly utilization: { readonly [key: string]: number };
                readonly currency: string;
                readonly growth: number;
                readonly horizon: number;
                readonly delivery: number;
                readonly orderEvery: number;
                readonly orders: readonly {
                  readonly after: number;
                  readonly date: null | string;
                  readonly arrivesAfter: number;
                  readonly hosts: number;
                  readonly totalHosts: number;
                  readonly cost: number;
                }[];
                readonly totalCost: number;
                readonly sizes: readonly {
                  readonly spares: number;
                  readonly hosts: number;
                  readonly price: number;
                  readonly costPerYear: number;
                  readonly downtimePerYear: number;
                  readonly hostDowntimePerYear: number;
                  readonly maintenanceDowntimePerYear: number;
                  readonly downtimeCostPerYear: null | number;
                  readonly meetsTarget: null | boolean;
                  readonly paysAbovePerMinute: null | number;
                }[];
                readonly quotes: readonly {
                  readonly name: string;
                  readonly hosts: number;
                  readonly limit: null | string;
                  readonly hostsNow: number;
                  readonly hardware: number;
                  readonly licensesPerYear: number;
                  readonly totalCost: number;
                  readonly downtimePerYear: number;
                  readonly downtimeCostPerYear: null | number;
                  readonly vendor?: undefined | string;
                  readonly isRented?: undefined | boolean;
                  readonly isLimitedByPods?: undefined | boolean;
                }[];
                readonly otherGrowth: readonly {
                  readonly growth: number;
                  readonly hostsNow: number;
                  readonly nextOrderAfter: null | number;
                  readonly finalHosts: number;
                  readonly totalCost: number;
                }[];
                readonly demandUnit: string;
                readonly series: readonly {
                  readonly after: number;
                  readonly date: null | string;
                  readonly demand: number;
                  readonly usable: number;
                  readonly hosts: number;
                }[];
                readonly billOfMaterials: readonly {
                  readonly after: number;
                  readonly date: null | string;
                  readonly item: string;
                  readonly kind: string;
                  readonly quantity: number;
                  readonly unitPrice: number;
                  readonly years: null | number;
                  readonly cost: number;
                }[];
                readonly vendor?: undefined | string;
                readonly isRented?: undefined | boolean;
                readonly host?:
                  | undefined
                  | {
                      readonly cores: number;
                      readonly memoryBytes: number;
                      readonly gpus: number;
                      readonly storageBytes: number;
                    };
                readonly hostsForGrowth?: undefined | number;
                readonly hostsToRebuild?: undefined | number;
                readonly needs?:
                  | undefined
                  | readonly {
                      readonly resource: string;
                      readonly unit: string;
                      readonly demand: number;
                      readonly size: number;
                      readonly usableShare: number;
                      readonly overcommit: number;
                      readonly maxUtilization: number;
                      readonly hosts: number;
                    }[];
                readonly spares?: undefined | number;
                readonly isLimitedByPods?: undefined | boolean;
                readonly zoneLossUtilization?: undefined | { readonly [key: string]: number };
                readonly designs?:
                  | undefined
                  | readonly {
                      readonly kind: string;
                      readonly product: null | string;
                      readonly model: string;
                      readonly hosts: number;
                      readonly zones: number;
                      readonly hasWitness: boolean;
                      readonly arrays: number;
                      readonly arrayPrice: null | number;
                      readonly price: number;
                      readonly totalCost: number;
                      readonly afterDiskFailure: string;
                      readonly workloadsPerHost: number;
                      readonly failureTable: readonly {
                        readonly cause: string;
                        readonly class: string;
                        readonly perYear: null | number;
                        readonly share: number;
                        readonly recoveryTime: null | number;
                        readonly dataLoss: null | number;
                        readonly verdict: null | string;
                        readonly subject?: undefined | string;
                        readonly unknown?: undefined | readonly string[];
                        readonly rto?: undefined | { readonly target: number; readonly verdict: string };
                        readonly rpo?: undefined | { readonly target: number; readonly verdict: string };
                        readonly wouldMiss?: undefined | readonly string[];
                      }[];
                      readonly verdict: null | string;
                      readonly isEligible: boolean;
                      readonly withoutRebuild?: undefined | { readonly hosts: number; readonly price: number };
                    }[];
                readonly arrayBreakEven?:
                  | undefined
                  | { readonly price: number; readonly array: number; readonly rival: number };
                readonly isHostAssumed?: undefined | boolean;
                readonly leavesOut?: undefined | readonly string[];
              };
        }[];
        readonly rules: readonly string[];
        readonly notes: readonly string[];
        readonly assumptions: readonly {
          readonly what: string;
          readonly value: string;
          readonly grade: string;
          readonly source: string;
          readonly kind?: undefined | string;
          readonly derived?: undefined | boolean;
        }[];
        readonly budget?:
          | undefined
          | {
              readonly limits: string;
              readonly amount: number;
              readonly currency: string;
              readonly cost: number;
              readonly unpriced: readonly string[];
              readonly verdict: string;
            };
        readonly density?:
          | undefined
          | {
              readonly vcpusPerCore: number;
              readonly hosts: number;
              readonly assumed: number;
              readonly afterMargins: number;
              readonly assumedHosts: number;
            };
        readonly assessment?:
          | undefined
          | {
              readonly scope: string;
              readonly environment: string;
              readonly downtimePerYear: {
                readonly cluster: number;
                readonly infrastructure: number;
                readonly production: number;
              };
              readonly intervals: {
                readonly cluster: { readonly low: number; readonly high: number };
                readonly infrastructure: { readonly low: number; readonly high: number };
                readonly production: { readonly low: number; readonly high: number };
              };
              readonly causes: readonly {
                readonly cause: string;
                readonly scope: string;
                readonly downtimePerYear: number;
              }[];
              readonly annualCost: number;
              readonly infrastructureCost: number;
              readonly currency: string;
              readonly targets: readonly {
                readonly name: string;
                readonly asked: string;
                readonly got: string;
                readonly verdict: string;
                readonly verdicts: {
                  readonly cluster: string;
                  readonly infrastructure: string;
                  readonly production: string;
                };
                readonly limit?: undefined | string;
                readonly share?: undefined | string;
                readonly lostPlace?: undefined | string;
                readonly service?: undefined | string;
                readonly clusterOnlyIn?: undefined | readonly string[];
              }[];
            };
        readonly outOfReach?:
          | undefined
          | { readonly cause: string; readonly downtimePerYear: number; readonly hostsInZones: null | number };
        readonly failureTable?:
          | undefined
          | readonly {
              readonly cause: string;
              readonly class: string;
              readonly perYear: null | number;
              readonly share: number;
              readonly recoveryTime: null | number;
              readonly dataLoss: null | number;
              readonly verdict: null | string;
              readonly subject?: undefined | string;
              readonly unknown?: undefined | readonly string[];
              readonly rto?: undefined | { readonly target: number; readonly verdict: string };
              readonly rpo?: undefined | { readonly target: number; readonly verdict: string };
              readonly wouldMiss?: undefined | readonly string[];
            }[];
        readonly messages?:
          | undefined
          | readonly {
              readonly text: string;
              readonly parts?:
                | undefined
                | readonly (
                    | string
                    | {
                        readonly kind: string;
                        readonly name: string;
                        readonly value?: undefined | string;
                        readonly verb?: undefined | string;
                      }
                    | {
                        readonly kind: string;
                        readonly role: string;
                        readonly header: string;
                        readonly unit?: undefined | string;
                      }
                    | { readonly kind: string; readonly text: string; readonly otherwise: string }
                    | {
                        readonly kind: string;
                        readonly parts: readonly (
                          | string
                          | {
                              readonly kind: string;
                              readonly name: string;
                              readonly value?: undefined | string;
                              readonly verb?: undefined | string;
                            }
                          | {
                              readonly kind: string;
                              readonly role: string;
                              readonly header: string;
                              readonly unit?: undefined | string;
                            }
                          | { readonly kind: string; readonly text: string; readonly otherwise: string }
                        )[];
                      }
                  )[];
            }[];
        readonly defaultCounts?: undefined | { readonly quantities: number; readonly estimates: number };
      };
  readonly total?:
    | undefined
    | {
        readonly now: number;
        readonly perYear: number;
        readonly verdict: string;
        readonly currency: string;
        readonly bill: readonly {
          readonly now: number;
          readonly perYear: number;
          readonly for: string;
          readonly item: string;
          readonly quantity: number;
        }[];
        readonly leavesOut: readonly string[];
        readonly budget?:
          | undefined
          | {
              readonly limits: string;
              readonly amount: number;
              readonly currency: string;
              readonly cost: number;
              readonly unpriced: readonly string[];
              readonly verdict: string;
            };
      };
  readonly release?: undefined | string;
  readonly failureTable?:
    | undefined
    | readonly {
        readonly cause: string;
        readonly class: string;
        readonly perYear: null | number;
        readonly share: number;
        readonly recoveryTime: null | number;
        readonly dataLoss: null | number;
        readonly verdict: null | string;
        readonly subject?: undefined | string;
        readonly unknown?: undefined | readonly string[];
        readonly rto?: undefined | { readonly target: number; readonly verdict: string };
        readonly rpo?: undefined | { readonly target: number; readonly verdict: string };
        readonly wouldMiss?: undefined | readonly string[];
      }[];
  readonly messages?:
    | undefined
    | readonly {
        readonly text: string;
        readonly parts?:
          | undefined
          | readonly (
              | string
              | {
                  readonly kind: string;
                  readonly name: string;
                  readonly value?: undefined | string;
                  readonly verb?: undefined | string;
                }
              | {
                  readonly kind: string;
                  readonly role: string;
                  readonly header: string;
                  readonly unit?: undefined | string;
                }
              | { readonly kind: string; readonly text: string; readonly otherwise: string }
              | {
                  readonly kind: string;
                  readonly parts: readonly (
                    | string
                    | {
                        readonly kind: string;
                        readonly name: string;
                        readonly value?: undefined | string;
                        readonly verb?: undefined | string;
                      }
                    | {
                        readonly kind: string;
                        readonly role: string;
                        readonly header: string;
                        readonly unit?: undefined | string;
                      }
                    | { readonly kind: string; readonly text: string; readonly otherwise: string }
                  )[];
                }
            )[];
      }[];
  readonly disasterRecovery?:
    | undefined
    | {
        readonly lostPlace: string;
        readonly place: string;
        readonly systemKind: string;
        readonly share: number;
        readonly verdict: string;
        readonly tiers: readonly {
          readonly name: string;
          readonly recoveryTime: number;
          readonly dataLoss: null | number;
          readonly verdict: null | string;
          readonly chanceOfRto: null | number;
          readonly transferEnd: null | number;
          readonly systems: number;
          readonly bytes: number;
          readonly rto: null | number;
          readonly rpo: null | number;
          readonly after: readonly string[];
          readonly strategy: string;
          readonly backupInterval: null | number;
          readonly backsUpMoreOften: boolean;
          readonly costPerYear: number;
          readonly obstacles: readonly string[];
          readonly runsTwice?: undefined | boolean;
          readonly steps?: undefined | readonly { readonly name: string; readonly seconds: number }[];
          readonly restoredCopy?: undefined | string;
          readonly newLogInterval?: undefined | number;
          readonly movesBackupOffSite?: undefined | boolean;
          readonly replica?: undefined | string;
        }[];
        readonly hosts: number;
        readonly storageBytes: number;
        readonly link: {
          readonly averageBitsPerSecond: number;
          readonly bitsPerSecond: number;
          readonly isStated: boolean;
          readonly neededBitsPerSecond: number;
          readonly firstCopyTime: null | number;
          readonly faster?:
            | undefined
            | { readonly bitsPerSecond: number; readonly firstCopyTime: number; readonly extraCostPerYear: number };
        };
        readonly fastDecisionTime: null | number;
        readonly currency: string;
        readonly costPerYear: number;
        readonly budget: null | number;
        readonly purchases: readonly {
          readonly item: string;
          readonly quantity: number;
          readonly price: null | number;
          readonly costPerYear: number;
        }[];
        readonly costPerYearInCloud: null | number;
        readonly downtimeCost: null | number;
        readonly downtimeCurrency: string;
        readonly restoreRate: {
          readonly bytesPerSecond: number;
          readonly source: string;
          readonly overLink?: undefined | number;
          readonly measured?:
            | undefined
            | {
                readonly file: string;
                readonly count: number;
                readonly bytes: number;
                readonly slowest: number;
                readonly fastest: number;
              };
        };
        readonly dailyChange: { readonly share: number; readonly isAssumed: boolean };
        readonly restoreOnly: {
          readonly recoveryTime: number;
          readonly bottleneck: string;
          readonly tiers: readonly {
            readonly name: string;
            readonly recoveryTime: number;
            readonly dataLoss: null | number;
            readonly verdict: null | string;
            readonly chanceOfRto: null | number;
            readonly transferEnd: null | number;
            readonly restoreRateNeeded: null | number;
          }[];
          readonly downtimeCost: null | number;
          readonly progress: readonly { readonly systems: number; readonly early: number; readonly late: number }[];
        };
        readonly progress: readonly { readonly systems: number; readonly early: number; readonly late: number }[];
        readonly runbook: readonly {
          readonly tier: string;
          readonly name: string;
          readonly count: number;
          readonly bytes: number;
          readonly isSizeAssumed: boolean;
          readonly start: number;
          readonly loaded: null | number;
          readonly end: number;
          readonly priority?: undefined | number;
        }[];
        readonly withoutSize: readonly string[];
        readonly withoutTier: readonly string[];
        readonly isExhaustive: boolean;
        readonly survive?: undefined | readonly string[];
        readonly staffCostPerYear?: undefined | number;
        readonly ifRunTwice?:
          | undefined
          | {
              readonly tiers: readonly string[];
              readonly meetsRto: readonly string[];
              readonly meetsRpo: readonly string[];
            };
        readonly host?:
          | undefined
          | {
              readonly name: string;
              readonly cores: number;
              readonly memoryBytes: number;
              readonly isAssumed: boolean;
            };
        readonly costPerYearAtSecondSite?: undefined | null | number;
        readonly movesToCloud?: undefined | boolean;
        readonly costLeavesOut?: undefined | readonly string[];
        readonly startRate?: undefined | number;
        readonly people?: undefined | number;
        readonly bottleneck?: undefined | string;
        readonly fixes?:
          | undefined
          | readonly {
              readonly event: string;
              readonly meets: readonly string[];
              readonly savingPerYear: number;
              readonly restoreRate?: undefined | number;
              readonly startRate?: undefined | number;
              readonly people?: undefined | number;
            }[];
        readonly toMeasure?:
          | undefined
          | readonly {
              readonly what: string;
              readonly preset: string;
              readonly assumed: string;
              readonly setWith: readonly string[];
              readonly decides: string;
              readonly costPerYear: number;
              readonly ends: readonly {
                readonly value: string;
                readonly costPerYear: number;
                readonly missed: number;
                readonly recoveryTime: number;
              }[];
            }[];
        readonly notVaried?: undefined | readonly string[];
        readonly ransomware?:
          | undefined
          | {
              readonly recoveryTime: number;
              readonly range: { readonly low: number; readonly median: number; readonly high: number };
              readonly containmentTime: number;
              readonly bottleneck: string;
              readonly tiers: readonly {
                readonly name: string;
                readonly recoveryTime: number;
                readonly verdict: null | string;
                readonly chanceOfRto: null | number;
                readonly bytes: number;
                readonly rto: null | number;
                readonly rpo: null | number;
                readonly obstacles: readonly string[];
              }[];
              readonly noCleanCopy: number;
              readonly noCleanCopyToday: number;
              readonly dataLoss: null | number;
              readonly retention: number;
              readonly immutableRetention: null | number;
              readonly changes: readonly string[];
              readonly costPerYear: number;
              readonly optionalCostPerYear: number;
              readonly downtimeCost: null | number;
              readonly progress?:
                | undefined
                | readonly { readonly systems: number; readonly early: number; readonly late: number }[];
              readonly runbook?:
                | undefined
                | readonly {
                    readonly tier: string;
                    readonly name: string;
                    readonly count: number;
                    readonly bytes: number;
                    readonly isSizeAssumed: boolean;
                    readonly start: number;
                    readonly loaded: null | number;
                    readonly end: number;
                    readonly priority?: undefined | number;
                  }[];
            };
        readonly today?:
          | undefined
          | {
              readonly hasHosts: boolean;
              readonly recoveryTime: number;
              readonly downtimeCost: null | number;
              readonly progress: readonly { readonly systems: number; readonly early: number; readonly late: number }[];
              readonly missingHosts?: undefined | number;
            };
      };
  readonly overall?: undefined | { readonly verdict: string; readonly costPerYear: number };
  readonly defaultCounts?: undefined | { readonly quantities: number; readonly estimates: number };
}

interface RunResult {
  readonly replications: number;
  readonly simulatedYears: number;
  readonly cut: boolean;
  readonly effectiveSampleSize: null | number;
  readonly formatVersion: string;
  readonly scenario: string;
  readonly architecture: string;
  readonly nodes: number;
  readonly understood: string;
  readonly seed: string;
  readonly method: string;
  readonly choice: {
    readonly asked: string;
    readonly why: string;
    readonly fellBack: boolean;
    readonly length?: undefined | number;
  };
  readonly rto: null | {
    readonly objective: null | number;
    readonly from: string;
    readonly at: null | string;
    readonly violationsPerYear: ConfidenceInterval;
    readonly yearWithout: ConfidenceInterval;
    readonly withinShare: null | ConfidenceInterval;
    readonly kept: ConfidenceInterval;
    readonly verdict: string;
    readonly least?: undefined | string;
    readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
    readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
    readonly lacks?: undefined | string;
    readonly byClass?:
      | undefined
      | {
          readonly storage?:
            | undefined
            | {
                readonly objective: number;
                readonly inModel: boolean;
                readonly violationsPerYear: ConfidenceInterval;
                readonly yearWithout: ConfidenceInterval;
                readonly kept: ConfidenceInterval;
                readonly verdict: string;
                readonly withinShare: null | ConfidenceInterval;
                readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
              };
          readonly zone?:
            | undefined
            | {
                readonly objective: number;
                readonly inModel: boolean;
                readonly violationsPerYear: ConfidenceInterval;
                readonly yearWithout: ConfidenceInterval;
                readonly kept: ConfidenceInterval;
                readonly verdict: string;
                readonly withinShare: null | ConfidenceInterval;
                readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
              };
          readonly application?:
            | undefined
            | {
                readonly objective: number;
                readonly inModel: boolean;
                readonly violationsPerYear: ConfidenceInterval;
                readonly yearWithout: ConfidenceInterval;
                readonly kept: ConfidenceInterval;
                readonly verdict: string;
                readonly withinShare: null | ConfidenceInterval;
                readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
              };
          readonly corruption?:
            | undefined
            | {
                readonly objective: number;
                readonly inModel: boolean;
                readonly violationsPerYear: ConfidenceInterval;
                readonly yearWithout: ConfidenceInterval;
                readonly kept: ConfidenceInterval;
                readonly verdict: string;
                readonly withinShare: null | ConfidenceInterval;
                readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
              };
          readonly node?:
            | undefined
            | {
                readonly objective: number;
                readonly inModel: boolean;
                readonly violationsPerYear: ConfidenceInterval;
                readonly yearWithout: ConfidenceInterval;
                readonly kept: ConfidenceInterval;
                readonly verdict: string;
                readonly withinShare: null | ConfidenceInterval;
                readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
              };
          readonly region?:
            | undefined
            | {
                readonly objective: number;
                readonly inModel: boolean;
                readonly violationsPerYear: ConfidenceInterval;
                readonly yearWithout: ConfidenceInterval;
                readonly kept: ConfidenceInterval;
                readonly verdict: string;
                readonly withinShare: null | ConfidenceInterval;
                readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
              };
          readonly default?:
            | undefined
            | {
                readonly objective: number;
                readonly inModel: boolean;
                readonly violationsPerYear: ConfidenceInterval;
                readonly yearWithout: ConfidenceInterval;
                readonly kept: ConfidenceInterval;
                readonly verdict: string;
                readonly withinShare: null | ConfidenceInterval;
                readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
              };
          readonly network?:
            | undefined
            | {
                readonly objective: number;
                readonly inModel: boolean;
                readonly violationsPerYear: ConfidenceInterval;
                readonly yearWithout: ConfidenceInterval;
                readonly kept: ConfidenceInterval;
                readonly verdict: string;
                readonly withinShare: null | ConfidenceInterval;
                readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
              };
        };
    readonly outOfScope?: undefined | readonly string[];
  };
  readonly rpo: null | {
    readonly lossPerIncident: null | {
      readonly mean: ConfidenceInterval;
      readonly p5: ConfidenceInterval;
      readonly p50: ConfidenceInterval;
      readonly p95: ConfidenceInterval;
      readonly p99: ConfidenceInterval;
      readonly count: number;
      readonly max: null | number;
    };
    readonly causes: {
      readonly storage?:
        | undefined
        | {
            readonly from: string;
            readonly perYear: ConfidenceInterval;
            readonly longest: null | number;
            readonly longestByItself?: undefined | number;
          };
      readonly corruption?:
        | undefined
        | {
            readonly from: string;
            readonly perYear: ConfidenceInterval;
            readonly longest: null | number;
            readonly longestByItself?: undefined | number;
          };
      readonly alone?:
        | undefined
        | {
            readonly from: string;
            readonly perYear: ConfidenceInterval;
            readonly longest: null | number;
            readonly longestByItself?: undefined | number;
          };
      readonly everything?:
        | undefined
        | {
            readonly from: string;
            readonly perYear: ConfidenceInterval;
            readonly longest: null | number;
            readonly longestByItself?: undefined | number;
          };
      readonly interruption?:
        | undefined
        | {
            readonly from: string;
            readonly perYear: ConfidenceInterval;
            readonly longest: null | number;
            readonly longestByItself?: undefined | number;
          };
      readonly isolation?:
        | undefined
        | {
            readonly from: string;
            readonly perYear: ConfidenceInterval;
            readonly longest: null | number;
            readonly longestByItself?: undefined | number;
          };
      readonly takeover?:
        | undefined
        | {
            readonly from: string;
            readonly perYear: ConfidenceInterval;
            readonly longest: null | number;
            readonly longestByItself?: undefined | number;
          };
    };
    readonly objective: null | number;
    readonly violationsPerYear: ConfidenceInterval;
    readonly yearWithout: ConfidenceInterval;
    readonly kept: ConfidenceInterval;
    readonly verdict: string;
    readonly least?: undefined | string;
    readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
    readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
    readonly byClass?:
      | undefined
      | {
          readonly storage?:
            | undefined
            | {
                readonly objective: number;
                readonly inModel: boolean;
                readonly violationsPerYear: ConfidenceInterval;
                readonly yearWithout: ConfidenceInterval;
                readonly kept: ConfidenceInterval;
                readonly verdict: string;
                readonly lossPerIncident: null | {
                  readonly mean: ConfidenceInterval;
                  readonly p5: ConfidenceInterval;
                  readonly p50: ConfidenceInterval;
                  readonly p95: ConfidenceInterval;
                  readonly p99: ConfidenceInterval;
                  readonly count: number;
                  readonly max: null | number;
                };
                readonly causes: {
                  readonly storage?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly corruption?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly alone?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly everything?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly interruption?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly isolation?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly takeover?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                };
                readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
              };
          readonly zone?:
            | undefined
            | {
                readonly objective: number;
                readonly inModel: boolean;
                readonly violationsPerYear: ConfidenceInterval;
                readonly yearWithout: ConfidenceInterval;
                readonly kept: ConfidenceInterval;
                readonly verdict: string;
                readonly lossPerIncident: null | {
                  readonly mean: ConfidenceInterval;
                  readonly p5: ConfidenceInterval;
                  readonly p50: ConfidenceInterval;
                  readonly p95: ConfidenceInterval;
                  readonly p99: ConfidenceInterval;
                  readonly count: number;
                  readonly max: null | number;
                };
                readonly causes: {
                  readonly storage?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly corruption?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly alone?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly everything?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly interruption?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly isolation?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly takeover?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                };
                readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
              };
          readonly application?:
            | undefined
            | {
                readonly objective: number;
                readonly inModel: boolean;
                readonly violationsPerYear: ConfidenceInterval;
                readonly yearWithout: ConfidenceInterval;
                readonly kept: ConfidenceInterval;
                readonly verdict: string;
                readonly lossPerIncident: null | {
                  readonly mean: ConfidenceInterval;
                  readonly p5: ConfidenceInterval;
                  readonly p50: ConfidenceInterval;
                  readonly p95: ConfidenceInterval;
                  readonly p99: ConfidenceInterval;
                  readonly count: number;
                  readonly max: null | number;
                };
                readonly causes: {
                  readonly storage?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly corruption?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly alone?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly everything?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly interruption?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly isolation?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly takeover?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                };
                readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
              };
          readonly corruption?:
            | undefined
            | {
                readonly objective: number;
                readonly inModel: boolean;
                readonly violationsPerYear: ConfidenceInterval;
                readonly yearWithout: ConfidenceInterval;
                readonly kept: ConfidenceInterval;
                readonly verdict: string;
                readonly lossPerIncident: null | {
                  readonly mean: ConfidenceInterval;
                  readonly p5: ConfidenceInterval;
                  readonly p50: ConfidenceInterval;
                  readonly p95: ConfidenceInterval;
                  readonly p99: ConfidenceInterval;
                  readonly count: number;
                  readonly max: null | number;
                };
                readonly causes: {
                  readonly storage?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly corruption?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly alone?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly everything?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly interruption?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly isolation?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly takeover?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                };
                readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
              };
          readonly node?:
            | undefined
            | {
                readonly objective: number;
                readonly inModel: boolean;
                readonly violationsPerYear: ConfidenceInterval;
                readonly yearWithout: ConfidenceInterval;
                readonly kept: ConfidenceInterval;
                readonly verdict: string;
                readonly lossPerIncident: null | {
                  readonly mean: ConfidenceInterval;
                  readonly p5: ConfidenceInterval;
                  readonly p50: ConfidenceInterval;
                  readonly p95: ConfidenceInterval;
                  readonly p99: ConfidenceInterval;
                  readonly count: number;
                  readonly max: null | number;
                };
                readonly causes: {
                  readonly storage?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly corruption?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly alone?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly everything?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly interruption?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly isolation?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly takeover?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                };
                readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
              };
          readonly region?:
            | undefined
            | {
                readonly objective: number;
                readonly inModel: boolean;
                readonly violationsPerYear: ConfidenceInterval;
                readonly yearWithout: ConfidenceInterval;
                readonly kept: ConfidenceInterval;
                readonly verdict: string;
                readonly lossPerIncident: null | {
                  readonly mean: ConfidenceInterval;
                  readonly p5: ConfidenceInterval;
                  readonly p50: ConfidenceInterval;
                  readonly p95: ConfidenceInterval;
                  readonly p99: ConfidenceInterval;
                  readonly count: number;
                  readonly max: null | number;
                };
                readonly causes: {
                  readonly storage?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly corruption?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly alone?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly everything?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly interruption?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly isolation?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly takeover?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                };
                readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
              };
          readonly default?:
            | undefined
            | {
                readonly objective: number;
                readonly inModel: boolean;
                readonly violationsPerYear: ConfidenceInterval;
                readonly yearWithout: ConfidenceInterval;
                readonly kept: ConfidenceInterval;
                readonly verdict: string;
                readonly lossPerIncident: null | {
                  readonly mean: ConfidenceInterval;
                  readonly p5: ConfidenceInterval;
                  readonly p50: ConfidenceInterval;
                  readonly p95: ConfidenceInterval;
                  readonly p99: ConfidenceInterval;
                  readonly count: number;
                  readonly max: null | number;
                };
                readonly causes: {
                  readonly storage?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly corruption?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly alone?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly everything?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly interruption?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly isolation?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly takeover?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                };
                readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
              };
          readonly network?:
            | undefined
            | {
                readonly objective: number;
                readonly inModel: boolean;
                readonly violationsPerYear: ConfidenceInterval;
                readonly yearWithout: ConfidenceInterval;
                readonly kept: ConfidenceInterval;
                readonly verdict: string;
                readonly lossPerIncident: null | {
                  readonly mean: ConfidenceInterval;
                  readonly p5: ConfidenceInterval;
                  readonly p50: ConfidenceInterval;
                  readonly p95: ConfidenceInterval;
                  readonly p99: ConfidenceInterval;
                  readonly count: number;
                  readonly max: null | number;
                };
                readonly causes: {
                  readonly storage?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly corruption?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly alone?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly everything?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly interruption?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly isolation?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                  readonly takeover?:
                    | undefined
                    | {
                        readonly from: string;
                        readonly perYear: ConfidenceInterval;
                        readonly longest: null | number;
                        readonly longestByItself?: undefined | number;
                      };
                };
                readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
              };
        };
    readonly outOfScope?: undefined | readonly string[];
  };
  readonly promise: { readonly rto95: null | number; readonly rto99: null | number };
  readonly objectives: readonly {
    readonly name: string;
    readonly asked: string;
    readonly got: string;
    readonly verdict: string;
    readonly limit?: undefined | string;
    readonly share?: undefined | string;
    readonly lostPlace?: undefined | string;
  }[];
  readonly warnings: readonly {
    readonly code: string;
    readonly text: string;
    readonly parts?:
      | undefined
      | readonly (
          | string
          | {
              readonly kind: string;
              readonly name: string;
              readonly value?: undefined | string;
              readonly verb?: undefined | string;
            }
          | {
              readonly kind: string;
              readonly role: string;
              readonly header: string;
              readonly unit?: undefined | string;
            }
          | { readonly kind: string; readonly text: string; readonly otherwise: string }
          | {
              readonly kind: string;
              readonly parts: readonly (
                | string
                | {
                    readonly kind: string;
                    readonly name: string;
                    readonly value?: undefined | string;
                    readonly verb?: undefined | string;
                  }
                | {
                    readonly kind: string;
                    readonly role: string;
                    readonly header: string;
                    readonly unit?: undefined | string;
                  }
                | { readonly kind: string; readonly text: string; readonly otherwise: string }
              )[];
            }
        )[];
    readonly field?: undefined | string;
  }[];
  readonly splitBrain: { readonly incidentsPerYear: ConfidenceInterval; readonly secondsPerYear: ConfidenceInterval };
  readonly figures: { readonly [key: string]: ConfidenceInterval };
  readonly notes: readonly string[];
  readonly assumptions: readonly {
    readonly what: string;
    readonly value: string;
    readonly grade: string;
    readonly source: string;
    readonly kind?: undefined | string;
    readonly derived?: undefined | boolean;
  }[];
  readonly settingChanges: readonly {
    readonly name: string;
    readonly given: number;
    readonly used: number;
    readonly unit: string;
    readonly why: string;
    readonly source: string;
  }[];
  readonly notModelled: readonly string[];
  readonly yearlyDowntime: null | {
    readonly without: ConfidenceInterval;
    readonly within: readonly {
      readonly availability: number;
      readonly seconds: number;
      readonly probability: ConfidenceInterval;
    }[];
    readonly quantiles: null | {
      readonly p50: ConfidenceInterval;
      readonly p95: ConfidenceInterval;
      readonly p99: ConfidenceInterval;
    };
  };
  readonly insight: null | {
    readonly sensitivity: readonly { readonly parameter: string; readonly elasticity: number }[];
    readonly importance: readonly {
      readonly component: string;
      readonly fault: null | string;
      readonly count: number;
      readonly failed: number;
      readonly birnbaum: number;
    }[];
    readonly cutSets: readonly { readonly faults: readonly string[]; readonly outage: string }[];
  };
  readonly layout: null | {
    readonly nodes: number;
    readonly places: readonly {
      readonly name: string;
      readonly kind: string;
      readonly first: number;
      readonly last: number;
      readonly within: null | string;
    }[];
    readonly links: readonly { readonly from: string; readonly to: string; readonly lines: number }[];
  };
  readonly siteFailover: null | readonly { readonly step: string; readonly done: DurationQuantiles }[];
  readonly checkpoints: null | {
    readonly asked: null | { readonly every: number; readonly kept: number };
    readonly best: { readonly every: number; readonly kept: number };
    readonly curve: readonly { readonly every: number; readonly kept: number }[];
  };
  readonly inputUncertainty: null | { readonly low: number; readonly high: number };
  readonly defaultsThatMatter: readonly {
    readonly what: string;
    readonly value: string;
    readonly worst: string;
    readonly factor: number;
  }[];
  readonly cost: {
    readonly infrastructure: number;
    readonly outage: null | ConfidenceInterval;
    readonly credits: null | ConfidenceInterval;
    readonly total: null | ConfidenceInterval;
    readonly total95: null | ConfidenceInterval;
    readonly shortfall95: null | ConfidenceInterval;
    readonly perMinuteDown: null | number;
    readonly laterPerMinute: readonly { readonly after: number; readonly costs: number }[];
    readonly currency: string;
    readonly lines: readonly {
      readonly what: string;
      readonly perYear: number;
      readonly source: string;
      readonly grade: string;
    }[];
    readonly staff?: undefined | number;
    readonly dataLoss?: undefined | number;
    readonly siteLoss?: undefined | number;
    readonly yearsBetweenSiteLosses?: undefined | number;
  };
  readonly assessment: {
    readonly scope: string;
    readonly environment: string;
    readonly downtimePerYear: {
      readonly cluster: number;
      readonly infrastructure: number;
      readonly production: number;
    };
    readonly intervals: {
      readonly cluster: { readonly low: number; readonly high: number };
      readonly infrastructure: { readonly low: number; readonly high: number };
      readonly production: { readonly low: number; readonly high: number };
    };
    readonly causes: readonly { readonly cause: string; readonly scope: string; readonly downtimePerYear: number }[];
    readonly annualCost: number;
    readonly infrastructureCost: number;
    readonly currency: string;
    readonly targets: readonly {
      readonly name: string;
      readonly asked: string;
      readonly got: string;
      readonly verdict: string;
      readonly verdicts: { readonly cluster: string; readonly infrastructure: string; readonly production: string };
      readonly limit?: undefined | string;
      readonly share?: undefined | string;
      readonly lostPlace?: undefined | string;
      readonly service?: undefined | string;
      readonly clusterOnlyIn?: undefined | readonly string[];
    }[];
  };
  readonly availability: ConfidenceInterval;
  readonly degraded: ConfidenceInterval;
  readonly downtimeByOrigin: { readonly [key: string]: ConfidenceInterval };
  readonly downtimeByPhase: { readonly [key: string]: ConfidenceInterval };
  readonly downtimePerMonth: ConfidenceInterval;
  readonly downtimePerYear: ConfidenceInterval;
  readonly longestInTenYears: null | ConfidenceInterval;
  readonly mission: null | {
    readonly horizon: number;
    readonly downtime: ConfidenceInterval;
    readonly outages: ConfidenceInterval;
    readonly unreliability: ConfidenceInterval;
  };
  readonly mttf: null | ConfidenceInterval;
  readonly nines: ConfidenceInterval;
  readonly outageDuration: null | DurationQuantiles;
  readonly outagesPerYear: ConfidenceInterval;
  readonly perService: {
    readonly services: number;
    readonly needed: number;
    readonly unavailability: ConfidenceInterval;
    readonly downtimePerYear: ConfidenceInterval;
    readonly outagesPerYear: ConfidenceInterval;
  };
  readonly planned: ConfidenceInterval;
  readonly served: ConfidenceInterval;
  readonly timeToDetect: null | DurationQuantiles;
  readonly timeToRecover: null | DurationQuantiles;
  readonly unavailability: ConfidenceInterval;
  readonly unplanned: ConfidenceInterval;
  readonly solver?: undefined | string;
  readonly isClosedForm?: undefined | boolean;
  readonly approximation?: undefined | { readonly distributions: number; readonly areExponential: boolean };
  readonly failureTable?:
    | undefined
    | readonly {
        readonly cause: string;
        readonly class: string;
        readonly perYear: null | number;
        readonly share: number;
        readonly recoveryTime: null | number;
        readonly dataLoss: null | number;
        readonly verdict: null | string;
        readonly subject?: undefined | string;
        readonly unknown?: undefined | readonly string[];
        readonly rto?: undefined | { readonly target: number; readonly verdict: string };
        readonly rpo?: undefined | { readonly target: number; readonly verdict: string };
        readonly wouldMiss?: undefined | readonly string[];
      }[];
  readonly serverFailure?:
    | undefined
    | {
        readonly recoveryTime: null | number;
        readonly share?: undefined | number;
        readonly shareOfYears?: undefined | number;
      };
  readonly dataThreats?:
    | undefined
    | {
        readonly retention: number;
        readonly immutableRetention: null | number;
        readonly ransomware?:
          | undefined
          | {
              readonly incidentsPerYear: number;
              readonly noCleanCopy: {
                readonly perIncident: number;
                readonly retentionTooShort: number;
                readonly inPeriod: number;
                readonly period: number;
              };
              readonly recoveryPoint: null | { readonly mean: number; readonly p95: number };
              readonly meanDowntime: number;
              readonly expectedLoss: {
                readonly downtime: null | number;
                readonly lostWrites: null | number;
                readonly allData: null | number;
                readonly total: null | number;
              };
            };
        readonly silentCorruption?:
          | undefined
          | {
              readonly incidentsPerYear: number;
              readonly noCleanCopy: {
                readonly perIncident: number;
                readonly retentionTooShort: number;
                readonly inPeriod: number;
                readonly period: number;
              };
              readonly recoveryPoint: null | { readonly mean: number; readonly p95: number };
              readonly meanDowntime: number;
              readonly expectedLoss: {
                readonly downtime: null | number;
                readonly lostWrites: null | number;
                readonly allData: null | number;
                readonly total: null | number;
              };
            };
      };
  readonly downtimeTerms?:
    | undefined
    | readonly {
        readonly cause: string;
        readonly perYear: null | number;
        readonly downtimePerYear: number;
        readonly response?: undefined | string;
      }[];
  readonly serverSteps?:
    | undefined
    | {
        readonly steps: readonly { readonly name: string; readonly seconds: number }[];
        readonly success: number;
        readonly operator?: undefined | number;
        readonly repair?: undefined | number;
      };
  readonly defaultCounts?: undefined | { readonly quantities: number; readonly estimates: number };
  readonly disasterRecovery?:
    | undefined
    | {
        readonly lostPlace: string;
        readonly strategy: string;
        readonly place: null | string;
        readonly isAutomatic: boolean;
        readonly share: number;
        readonly recoveryTime: null | number;
        readonly dataLoss: null | number;
        readonly replica?: undefined | string;
        readonly survivorsStop?: undefined | boolean;
        readonly assumesThirdSite?: undefined | boolean;
        readonly slowLink?:
          | undefined
          | { readonly bitsPerSecond: number; readonly averageBitsPerSecond: number; readonly delay: null | number };
        readonly steps?: undefined | readonly { readonly name: string; readonly seconds: number }[];
        readonly data?:
          | undefined
          | {
              readonly size: number;
              readonly isSizeAssumed: boolean;
              readonly restoreRate: number;
              readonly isRateAssumed: boolean;
            };
        readonly link?:
          | undefined
          | { readonly averageBitsPerSecond: number; readonly bitsPerSecond: number; readonly firstCopyTime: number };
      };
  readonly gpuJob?:
    | undefined
    | {
        readonly gpus: number;
        readonly gpusPerServer: number;
        readonly servers: number;
        readonly spares: number;
        readonly waitingShare: number;
        readonly recommended: { readonly spares: number; readonly waitingShare: number };
        readonly usefulShare?: undefined | null | number;
        readonly costPerUsefulGpuHour?: undefined | null | number;
        readonly hasBadWeeks?: undefined | boolean;
        readonly inputs?:
          | undefined
          | {
              readonly serverPrice: null | number;
              readonly serverMtbf: null | number;
              readonly repairEvery: null | number;
              readonly repairTime: null | number;
              readonly checkpointPause: number;
              readonly restartTime: number;
            };
      };
  readonly downtimeRange?: undefined | { readonly low: number; readonly high: number; readonly level: number };
  readonly whatMattersMost?:
    | undefined
    | {
        readonly metric: string;
        readonly isMet: null | boolean;
        readonly seconds: number;
        readonly what: string;
        readonly value: string;
        readonly isStated: boolean;
        readonly class?: undefined | string;
        readonly lostPlace?: undefined | string;
        readonly share?: undefined | number;
        readonly alternative?:
          | undefined
          | { readonly value: string; readonly seconds: number; readonly setWith: readonly string[] };
        readonly failure?: undefined | { readonly chance: number; readonly secondsWithout: number };
      };
  readonly forecast?:
    | undefined
    | {
        readonly downtimePerYear: { readonly mean: number; readonly low: number; readonly high: number };
        readonly availability: { readonly mean: number; readonly low: number; readonly high: number };
        readonly environment: string;
        readonly isModeled: boolean;
        readonly covers: string;
        readonly perService: {
          readonly downtimePerYear: { readonly mean: number; readonly low: number; readonly high: number };
          readonly availability: { readonly mean: number; readonly low: number; readonly high: number };
        };
        readonly clusterDowntimePerYear: number;
        readonly causes: readonly {
          readonly cause: string;
          readonly downtimePerYear: number;
          readonly share: number;
        }[];
        readonly atRisk: readonly {
          readonly name: string;
          readonly asked: string;
          readonly expected: string;
          readonly service?: undefined | string;
        }[];
        readonly assumptions: readonly {
          readonly what: string;
          readonly value: string;
          readonly grade: string;
          readonly source: string;
          readonly kind?: undefined | string;
          readonly derived?: undefined | boolean;
        }[];
      };
  readonly storageGroups?:
    | undefined
    | {
        readonly count: number;
        readonly horizon: number;
        readonly each: {
          readonly missionDataLoss: null | ConfidenceInterval;
          readonly timeToDataLoss: null | ConfidenceInterval;
        };
      };
  readonly slo?:
    | undefined
    | {
        readonly missProbability: null | number;
        readonly promisable: number;
        readonly meanDowntime: number;
        readonly burn: readonly {
          readonly cause: string;
          readonly downtime: number;
          readonly share: number;
          readonly shareOfBudget: null | number;
        }[];
        readonly intervals: {
          readonly missProbability: null | ConfidenceInterval;
          readonly promisable: ConfidenceInterval;
          readonly longOutageProbability?: undefined | ConfidenceInterval;
        };
        readonly method: string;
        readonly simulatedWindows: number;
        readonly target: null | number;
        readonly window: number;
        readonly errorBudget: null | number;
        readonly longOutageProbability?: undefined | number;
        readonly longerThan?: undefined | number;
        readonly inProduction?:
          | undefined
          | {
              readonly missProbability: null | number;
              readonly promisable: number;
              readonly meanDowntime: number;
              readonly burn: readonly {
                readonly cause: string;
                readonly downtime: number;
                readonly share: number;
                readonly shareOfBudget: null | number;
              }[];
              readonly intervals: {
                readonly missProbability: null | ConfidenceInterval;
                readonly promisable: ConfidenceInterval;
                readonly longOutageProbability?: undefined | ConfidenceInterval;
              };
              readonly method: string;
              readonly simulatedWindows: number;
              readonly environment: string;
              readonly longOutageProbability?: undefined | number;
            };
      };
  readonly history?:
    | undefined
    | {
        readonly files: readonly { readonly file: string; readonly understood: string }[];
        readonly period: { readonly since: string; readonly until: string; readonly seconds: number };
        readonly of: string;
        readonly model: {
          readonly isBound: boolean;
          readonly downtimePerYear: number;
          readonly outagesPerYear: number;
          readonly low: number;
          readonly high: number;
        };
        readonly had: {
          readonly outages: number;
          readonly downtime: number;
          readonly downtimePerYear: number;
          readonly chance: number;
          readonly verdict: string;
          readonly outagesPerYear: number;
        };
        readonly leftOut: readonly {
          readonly outages: number;
          readonly downtime: number;
          readonly cause: string;
          readonly downtimePerYear: number;
          readonly section: string;
        }[];
        readonly rest: null | { readonly downtimePerYear: number; readonly chance: number; readonly verdict: string };
        readonly notes: readonly string[];
        readonly unknown?: undefined | number;
        readonly timeZone?: undefined | string;
        readonly serviceHours?: undefined | { readonly hours: string; readonly days: number; readonly seconds: number };
        readonly forecast?:
          | undefined
          | {
              readonly seconds: number;
              readonly level: number;
              readonly downtime: { readonly median: number; readonly low: number; readonly high: number };
              readonly availability: { readonly median: number; readonly low: number; readonly high: number };
              readonly fittedDowntime: number;
              readonly notes: readonly string[];
            };
        readonly production?:
          | undefined
          | {
              readonly environment: string;
              readonly downtimePerYear: { readonly mean: number; readonly low: number; readonly high: number };
            };
        readonly updatedEnvironment?:
          | undefined
          | {
              readonly environment: string;
              readonly outageRate: number;
              readonly outageDuration: number;
              readonly recordWeight: number;
              readonly downtimePerYear: number;
              readonly scenario: string;
            };
      };
}

interface StackResult {
  readonly formatVersion: string;
  readonly scenario: string;
  readonly understood: string;
  readonly nodes: number;
  readonly seed: string;
  readonly method: string;
  readonly replications: number;
  readonly simulatedYears: number;
  readonly availability: ConfidenceInterval;
  readonly nines: ConfidenceInterval;
  readonly unavailability: ConfidenceInterval;
  readonly downtimePerYear: ConfidenceInterval;
  readonly downtimePerMonth: ConfidenceInterval;
  readonly outagesPerYear: ConfidenceInterval;
  readonly meanOutage: null | ConfidenceInterval;
  readonly degraded: ConfidenceInterval;
  readonly outageDuration: null | DurationQuantiles;
  readonly yearlyDowntime: null | {
    readonly without: ConfidenceInterval;
    readonly within: readonly {
      readonly availability: number;
      readonly seconds: number;
      readonly probability: ConfidenceInterval;
    }[];
    readonly quantiles: null | {
      readonly p50: ConfidenceInterval;
      readonly p95: ConfidenceInterval;
      readonly p99: ConfidenceInterval;
    };
  };
  readonly rto: null | {
    readonly objective: null | number;
    readonly from: string;
    readonly at: null | string;
    readonly violationsPerYear: ConfidenceInterval;
    readonly yearWithout: ConfidenceInterval;
    readonly withinShare: null | ConfidenceInterval;
    readonly kept: ConfidenceInterval;
    readonly verdict: string;
    readonly least?: undefined | string;
    readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
    readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
    readonly lacks?: undefined | string;
    readonly byClass?:
      | undefined
      | {
          readonly storage?:
            | undefined
            | {
                readonly objective: number;
                readonly inModel: boolean;
                readonly violationsPerYear: ConfidenceInterval;
                readonly yearWithout: ConfidenceInterval;
                readonly kept: ConfidenceInterval;
                readonly verdict: string;
                readonly withinShare: null | ConfidenceInterval;
                readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
              };
          readonly zone?:
            | undefined
            | {
                readonly objective: number;
                readonly inModel: boolean;
                readonly violationsPerYear: ConfidenceInterval;
                readonly yearWithout: ConfidenceInterval;
                readonly kept: ConfidenceInterval;
                readonly verdict: string;
                readonly withinShare: null | ConfidenceInterval;
                readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
              };
          readonly application?:
            | undefined
            | {
                readonly objective: number;
                readonly inModel: boolean;
                readonly violationsPerYear: ConfidenceInterval;
                readonly yearWithout: ConfidenceInterval;
                readonly kept: ConfidenceInterval;
                readonly verdict: string;
                readonly withinShare: null | ConfidenceInterval;
                readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
              };
          readonly corruption?:
            | undefined
            | {
                readonly objective: number;
                readonly inModel: boolean;
                readonly violationsPerYear: ConfidenceInterval;
                readonly yearWithout: ConfidenceInterval;
                readonly kept: ConfidenceInterval;
                readonly verdict: string;
                readonly withinShare: null | ConfidenceInterval;
                readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
              };
          readonly node?:
            | undefined
            | {
                readonly objective: number;
                readonly inModel: boolean;
                readonly violationsPerYear: ConfidenceInterval;
                readonly yearWithout: ConfidenceInterval;
                readonly kept: ConfidenceInterval;
                readonly verdict: string;
                readonly withinShare: null | ConfidenceInterval;
                readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
              };
          readonly region?:
            | undefined
            | {
                readonly objective: number;
                readonly inModel: boolean;
                readonly violationsPerYear: ConfidenceInterval;
                readonly yearWithout: ConfidenceInterval;
                readonly kept: ConfidenceInterval;
                readonly verdict: string;
                readonly withinShare: null | ConfidenceInterval;
                readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
              };
          readonly default?:
            | undefined
            | {
                readonly objective: number;
                readonly inModel: boolean;
                readonly violationsPerYear: ConfidenceInterval;
                readonly yearWithout: ConfidenceInterval;
                readonly kept: ConfidenceInterval;
                readonly verdict: string;
                readonly withinShare: null | ConfidenceInterval;
                readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
              };
          readonly network?:
            | undefined
            | {
                readonly objective: number;
                readonly inModel: boolean;
                readonly violationsPerYear: ConfidenceInterval;
                readonly yearWithout: ConfidenceInterval;
                readonly kept: ConfidenceInterval;
                readonly verdict: string;
                readonly withinShare: null | ConfidenceInterval;
                readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
              };
        };
    readonly outOfScope?: undefined | readonly string[];
  };
  readonly objectives: readonly {
    readonly name: string;
    readonly asked: string;
    readonly got: string;
    readonly verdict: string;
    readonly limit?: undefined | string;
    readonly share?: undefined | string;
    readonly lostPlace?: undefined | string;
    readonly service?: undefined | string;
  }[];
  readonly ceiling: null | number;
  readonly singlePoints: readonly (
    | { readonly service: string; readonly faults: readonly string[] }
    | { readonly site: string; readonly services: readonly string[] }
  )[];
  readonly seen: readonly string[];
  readonly services: {
    readonly [key: string]: {
      readonly availability: ConfidenceInterval;
      readonly unavailability: ConfidenceInterval;
      readonly downtimePerYear: ConfidenceInterval;
      readonly outagesPerYear: ConfidenceInterval;
      readonly kind: string;
      readonly understood: string;
      readonly nodes: number;
      readonly dependsOn: readonly {
        readonly of: readonly string[];
        readonly need: number;
        readonly hard: boolean;
        readonly failover?: undefined | number;
        readonly failoverSuccess?: undefined | number;
        readonly recoveryTime?: undefined | number;
      }[];
      readonly method: null | string;
      readonly own: null | {
        readonly availability: ConfidenceInterval;
        readonly unavailability: ConfidenceInterval;
        readonly downtimePerYear: ConfidenceInterval;
        readonly outagesPerYear: ConfidenceInterval;
      };
      readonly ceiling: null | number;
      readonly wouldSave: number;
      readonly pool?: undefined | string;
      readonly managed?:
        | undefined
        | {
            readonly name: string;
            readonly title: string;
            readonly scope: string;
            readonly sites: readonly string[];
            readonly basis: string;
            readonly sla: null | number;
            readonly slaSource: null | string;
            readonly failoverTime: null | number;
            readonly instances: number;
            readonly size: null | string;
          };
      readonly count?: undefined | number;
      readonly dataThreats?:
        | undefined
        | {
            readonly retention: number;
            readonly immutableRetention: null | number;
            readonly ransomware?:
              | undefined
              | {
                  readonly incidentsPerYear: number;
                  readonly noCleanCopy: {
                    readonly perIncident: number;
                    readonly retentionTooShort: number;
                    readonly inPeriod: number;
                    readonly period: number;
                  };
                  readonly recoveryPoint: null | { readonly mean: number; readonly p95: number };
                  readonly meanDowntime: number;
                  readonly expectedLoss: {
                    readonly downtime: null | number;
                    readonly lostWrites: null | number;
                    readonly allData: null | number;
                    readonly total: null | number;
                  };
                };
            readonly silentCorruption?:
              | undefined
              | {
                  readonly incidentsPerYear: number;
                  readonly noCleanCopy: {
                    readonly perIncident: number;
                    readonly retentionTooShort: number;
                    readonly inPeriod: number;
                    readonly period: number;
                  };
                  readonly recoveryPoint: null | { readonly mean: number; readonly p95: number };
                  readonly meanDowntime: number;
                  readonly expectedLoss: {
                    readonly downtime: null | number;
                    readonly lostWrites: null | number;
                    readonly allData: null | number;
                    readonly total: null | number;
                  };
                };
          };
      readonly failureTable?:
        | undefined
        | readonly {
            readonly cause: string;
            readonly class: string;
            readonly perYear: null | number;
            readonly share: number;
            readonly recoveryTime: null | number;
            readonly dataLoss: null | number;
            readonly verdict: null | string;
            readonly subject?: undefined | string;
            readonly unknown?: undefined | readonly string[];
            readonly rto?: undefined | { readonly target: number; readonly verdict: string };
            readonly rpo?: undefined | { readonly target: number; readonly verdict: string };
            readonly wouldMiss?: undefined | readonly string[];
          }[];
      readonly rto?:
        | undefined
        | {
            readonly objective: null | number;
            readonly from: string;
            readonly at: null | string;
            readonly violationsPerYear: ConfidenceInterval;
            readonly yearWithout: ConfidenceInterval;
            readonly withinShare: null | ConfidenceInterval;
            readonly kept: ConfidenceInterval;
            readonly verdict: string;
            readonly least?: undefined | string;
            readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
            readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
            readonly lacks?: undefined | string;
            readonly byClass?:
              | undefined
              | {
                  readonly storage?:
                    | undefined
                    | {
                        readonly objective: number;
                        readonly inModel: boolean;
                        readonly violationsPerYear: ConfidenceInterval;
                        readonly yearWithout: ConfidenceInterval;
                        readonly kept: ConfidenceInterval;
                        readonly verdict: string;
                        readonly withinShare: null | ConfidenceInterval;
                        readonly fewObservations?:
                          | undefined
                          | { readonly count: number; readonly needed: null | number };
                        readonly decidedBy?:
                          | undefined
                          | { readonly cause: string; readonly subject?: undefined | string };
                      };
                  readonly zone?:
                    | undefined
                    | {
                        readonly objective: number;
                        readonly inModel: boolean;
                        readonly violationsPerYear: ConfidenceInterval;
                        readonly yearWithout: ConfidenceInterval;
                        readonly kept: ConfidenceInterval;
                        readonly verdict: string;
                        readonly withinShare: null | ConfidenceInterval;
                        readonly fewObservations?:
                          | undefined
                          | { readonly count: number; readonly needed: null | number };
                        readonly decidedBy?:
                          | undefined
                          | { readonly cause: string; readonly subject?: undefined | string };
                      };
                  readonly application?:
                    | undefined
                    | {
                        readonly objective: number;
                        readonly inModel: boolean;
                        readonly violationsPerYear: ConfidenceInterval;
                        readonly yearWithout: ConfidenceInterval;
                        readonly kept: ConfidenceInterval;
                        readonly verdict: string;
                        readonly withinShare: null | ConfidenceInterval;
                        readonly fewObservations?:
                          | undefined
                          | { readonly count: number; readonly needed: null | number };
                        readonly decidedBy?:
                          | undefined
                          | { readonly cause: string; readonly subject?: undefined | string };
                      };
                  readonly corruption?:
                    | undefined
                    | {
                        readonly objective: number;
                        readonly inModel: boolean;
                        readonly violationsPerYear: ConfidenceInterval;
                        readonly yearWithout: ConfidenceInterval;
                        readonly kept: ConfidenceInterval;
                        readonly verdict: string;
                        readonly withinShare: null | ConfidenceInterval;
                        readonly fewObservations?:
                          | undefined
                          | { readonly count: number; readonly needed: null | number };
                        readonly decidedBy?:
                          | undefined
                          | { readonly cause: string; readonly subject?: undefined | string };
                      };
                  readonly node?:
                    | undefined
                    | {
                        readonly objective: number;
                        readonly inModel: boolean;
                        readonly violationsPerYear: ConfidenceInterval;
                        readonly yearWithout: ConfidenceInterval;
                        readonly kept: ConfidenceInterval;
                        readonly verdict: string;
                        readonly withinShare: null | ConfidenceInterval;
                        readonly fewObservations?:
                          | undefined
                          | { readonly count: number; readonly needed: null | number };
                        readonly decidedBy?:
                          | undefined
                          | { readonly cause: string; readonly subject?: undefined | string };
                      };
                  readonly region?:
                    | undefined
                    | {
                        readonly objective: number;
                        readonly inModel: boolean;
                        readonly violationsPerYear: ConfidenceInterval;
                        readonly yearWithout: ConfidenceInterval;
                        readonly kept: ConfidenceInterval;
                        readonly verdict: string;
                        readonly withinShare: null | ConfidenceInterval;
                        readonly fewObservations?:
                          | undefined
                          | { readonly count: number; readonly needed: null | number };
                        readonly decidedBy?:
                          | undefined
                          | { readonly cause: string; readonly subject?: undefined | string };
                      };
                  readonly default?:
                    | undefined
                    | {
                        readonly objective: number;
                        readonly inModel: boolean;
                        readonly violationsPerYear: ConfidenceInterval;
                        readonly yearWithout: ConfidenceInterval;
                        readonly kept: ConfidenceInterval;
                        readonly verdict: string;
                        readonly withinShare: null | ConfidenceInterval;
                        readonly fewObservations?:
                          | undefined
                          | { readonly count: number; readonly needed: null | number };
                        readonly decidedBy?:
                          | undefined
                          | { readonly cause: string; readonly subject?: undefined | string };
                      };
                  readonly network?:
                    | undefined
                    | {
                        readonly objective: number;
                        readonly inModel: boolean;
                        readonly violationsPerYear: ConfidenceInterval;
                        readonly yearWithout: ConfidenceInterval;
                        readonly kept: ConfidenceInterval;
                        readonly verdict: string;
                        readonly withinShare: null | ConfidenceInterval;
                        readonly fewObservations?:
                          | undefined
                          | { readonly count: number; readonly needed: null | number };
                        readonly decidedBy?:
                          | undefined
                          | { readonly cause: string; readonly subject?: undefined | string };
                      };
                };
            readonly outOfScope?: undefined | readonly string[];
          };
      readonly rpo?:
        | undefined
        | {
            readonly lossPerIncident: null | {
              readonly mean: ConfidenceInterval;
              readonly p5: ConfidenceInterval;
              readonly p50: ConfidenceInterval;
              readonly p95: ConfidenceInterval;
              readonly p99: ConfidenceInterval;
              readonly count: number;
              readonly max: null | number;
            };
            readonly causes: {
              readonly storage?:
                | undefined
                | {
                    readonly from: string;
                    readonly perYear: ConfidenceInterval;
                    readonly longest: null | number;
                    readonly longestByItself?: undefined | number;
                  };
              readonly corruption?:
                | undefined
                | {
                    readonly from: string;
                    readonly perYear: ConfidenceInterval;
                    readonly longest: null | number;
                    readonly longestByItself?: undefined | number;
                  };
              readonly alone?:
                | undefined
                | {
                    readonly from: string;
                    readonly perYear: ConfidenceInterval;
                    readonly longest: null | number;
                    readonly longestByItself?: undefined | number;
                  };
              readonly everything?:
                | undefined
                | {
                    readonly from: string;
                    readonly perYear: ConfidenceInterval;
                    readonly longest: null | number;
                    readonly longestByItself?: undefined | number;
                  };
              readonly interruption?:
                | undefined
                | {
                    readonly from: string;
                    readonly perYear: ConfidenceInterval;
                    readonly longest: null | number;
                    readonly longestByItself?: undefined | number;
                  };
              readonly isolation?:
                | undefined
                | {
                    readonly from: string;
                    readonly perYear: ConfidenceInterval;
                    readonly longest: null | number;
                    readonly longestByItself?: undefined | number;
                  };
              readonly takeover?:
                | undefined
                | {
                    readonly from: string;
                    readonly perYear: ConfidenceInterval;
                    readonly longest: null | number;
                    readonly longestByItself?: undefined | number;
                  };
            };
            readonly objective: null | number;
            readonly violationsPerYear: ConfidenceInterval;
            readonly yearWithout: ConfidenceInterval;
            readonly kept: ConfidenceInterval;
            readonly verdict: string;
            readonly least?: undefined | string;
            readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
            readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
            readonly byClass?:
              | undefined
              | {
                  readonly storage?:
                    | undefined
                    | {
                        readonly objective: number;
                        readonly inModel: boolean;
                        readonly violationsPerYear: ConfidenceInterval;
                        readonly yearWithout: ConfidenceInterval;
                        readonly kept: ConfidenceInterval;
                        readonly verdict: string;
                        readonly lossPerIncident: null | {
                          readonly mean: ConfidenceInterval;
                          readonly p5: ConfidenceInterval;
                          readonly p50: ConfidenceInterval;
                          readonly p95: ConfidenceInterval;
                          readonly p99: ConfidenceInterval;
                          readonly count: number;
                          readonly max: null | number;
                        };
                        readonly causes: {
                          readonly storage?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly corruption?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly alone?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly everything?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly interruption?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly isolation?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly takeover?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                        };
                        readonly fewObservations?:
                          | undefined
                          | { readonly count: number; readonly needed: null | number };
                        readonly decidedBy?:
                          | undefined
                          | { readonly cause: string; readonly subject?: undefined | string };
                      };
                  readonly zone?:
                    | undefined
                    | {
                        readonly objective: number;
                        readonly inModel: boolean;
                        readonly violationsPerYear: ConfidenceInterval;
                        readonly yearWithout: ConfidenceInterval;
                        readonly kept: ConfidenceInterval;
                        readonly verdict: string;
                        readonly lossPerIncident: null | {
                          readonly mean: ConfidenceInterval;
                          readonly p5: ConfidenceInterval;
                          readonly p50: ConfidenceInterval;
                          readonly p95: ConfidenceInterval;
                          readonly p99: ConfidenceInterval;
                          readonly count: number;
                          readonly max: null | number;
                        };
                        readonly causes: {
                          readonly storage?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly corruption?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly alone?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly everything?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly interruption?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly isolation?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly takeover?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                        };
                        readonly fewObservations?:
                          | undefined
                          | { readonly count: number; readonly needed: null | number };
                        readonly decidedBy?:
                          | undefined
                          | { readonly cause: string; readonly subject?: undefined | string };
                      };
                  readonly application?:
                    | undefined
                    | {
                        readonly objective: number;
                        readonly inModel: boolean;
                        readonly violationsPerYear: ConfidenceInterval;
                        readonly yearWithout: ConfidenceInterval;
                        readonly kept: ConfidenceInterval;
                        readonly verdict: string;
                        readonly lossPerIncident: null | {
                          readonly mean: ConfidenceInterval;
                          readonly p5: ConfidenceInterval;
                          readonly p50: ConfidenceInterval;
                          readonly p95: ConfidenceInterval;
                          readonly p99: ConfidenceInterval;
                          readonly count: number;
                          readonly max: null | number;
                        };
                        readonly causes: {
                          readonly storage?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly corruption?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly alone?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly everything?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly interruption?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly isolation?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly takeover?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                        };
                        readonly fewObservations?:
                          | undefined
                          | { readonly count: number; readonly needed: null | number };
                        readonly decidedBy?:
                          | undefined
                          | { readonly cause: string; readonly subject?: undefined | string };
                      };
                  readonly corruption?:
                    | undefined
                    | {
                        readonly objective: number;
                        readonly inModel: boolean;
                        readonly violationsPerYear: ConfidenceInterval;
                        readonly yearWithout: ConfidenceInterval;
                        readonly kept: ConfidenceInterval;
                        readonly verdict: string;
                        readonly lossPerIncident: null | {
                          readonly mean: ConfidenceInterval;
                          readonly p5: ConfidenceInterval;
                          readonly p50: ConfidenceInterval;
                          readonly p95: ConfidenceInterval;
                          readonly p99: ConfidenceInterval;
                          readonly count: number;
                          readonly max: null | number;
                        };
                        readonly causes: {
                          readonly storage?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly corruption?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly alone?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly everything?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly interruption?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly isolation?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly takeover?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                        };
                        readonly fewObservations?:
                          | undefined
                          | { readonly count: number; readonly needed: null | number };
                        readonly decidedBy?:
                          | undefined
                          | { readonly cause: string; readonly subject?: undefined | string };
                      };
                  readonly node?:
                    | undefined
                    | {
                        readonly objective: number;
                        readonly inModel: boolean;
                        readonly violationsPerYear: ConfidenceInterval;
                        readonly yearWithout: ConfidenceInterval;
                        readonly kept: ConfidenceInterval;
                        readonly verdict: string;
                        readonly lossPerIncident: null | {
                          readonly mean: ConfidenceInterval;
                          readonly p5: ConfidenceInterval;
                          readonly p50: ConfidenceInterval;
                          readonly p95: ConfidenceInterval;
                          readonly p99: ConfidenceInterval;
                          readonly count: number;
                          readonly max: null | number;
                        };
                        readonly causes: {
                          readonly storage?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly corruption?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly alone?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly everything?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly interruption?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly isolation?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly takeover?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                        };
                        readonly fewObservations?:
                          | undefined
                          | { readonly count: number; readonly needed: null | number };
                        readonly decidedBy?:
                          | undefined
                          | { readonly cause: string; readonly subject?: undefined | string };
                      };
                  readonly region?:
                    | undefined
                    | {
                        readonly objective: number;
                        readonly inModel: boolean;
                        readonly violationsPerYear: ConfidenceInterval;
                        readonly yearWithout: ConfidenceInterval;
                        readonly kept: ConfidenceInterval;
                        readonly verdict: string;
                        readonly lossPerIncident: null | {
                          readonly mean: ConfidenceInterval;
                          readonly p5: ConfidenceInterval;
                          readonly p50: ConfidenceInterval;
                          readonly p95: ConfidenceInterval;
                          readonly p99: ConfidenceInterval;
                          readonly count: number;
                          readonly max: null | number;
                        };
                        readonly causes: {
                          readonly storage?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly corruption?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly alone?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly everything?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly interruption?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly isolation?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly takeover?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                        };
                        readonly fewObservations?:
                          | undefined
                          | { readonly count: number; readonly needed: null | number };
                        readonly decidedBy?:
                          | undefined
                          | { readonly cause: string; readonly subject?: undefined | string };
                      };
                  readonly default?:
                    | undefined
                    | {
                        readonly objective: number;
                        readonly inModel: boolean;
                        readonly violationsPerYear: ConfidenceInterval;
                        readonly yearWithout: ConfidenceInterval;
                        readonly kept: ConfidenceInterval;
                        readonly verdict: string;
                        readonly lossPerIncident: null | {
                          readonly mean: ConfidenceInterval;
                          readonly p5: ConfidenceInterval;
                          readonly p50: ConfidenceInterval;
                          readonly p95: ConfidenceInterval;
                          readonly p99: ConfidenceInterval;
                          readonly count: number;
                          readonly max: null | number;
                        };
                        readonly causes: {
                          readonly storage?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly corruption?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly alone?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly everything?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly interruption?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly isolation?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly takeover?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                        };
                        readonly fewObservations?:
                          | undefined
                          | { readonly count: number; readonly needed: null | number };
                        readonly decidedBy?:
                          | undefined
                          | { readonly cause: string; readonly subject?: undefined | string };
                      };
                  readonly network?:
                    | undefined
                    | {
                        readonly objective: number;
                        readonly inModel: boolean;
                        readonly violationsPerYear: ConfidenceInterval;
                        readonly yearWithout: ConfidenceInterval;
                        readonly kept: ConfidenceInterval;
                        readonly verdict: string;
                        readonly lossPerIncident: null | {
                          readonly mean: ConfidenceInterval;
                          readonly p5: ConfidenceInterval;
                          readonly p50: ConfidenceInterval;
                          readonly p95: ConfidenceInterval;
                          readonly p99: ConfidenceInterval;
                          readonly count: number;
                          readonly max: null | number;
                        };
                        readonly causes: {
                          readonly storage?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly corruption?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly alone?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly everything?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly interruption?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly isolation?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly takeover?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                        };
                        readonly fewObservations?:
                          | undefined
                          | { readonly count: number; readonly needed: null | number };
                        readonly decidedBy?:
                          | undefined
                          | { readonly cause: string; readonly subject?: undefined | string };
                      };
                };
            readonly outOfScope?: undefined | readonly string[];
          };
      readonly cost?:
        | undefined
        | {
            readonly infrastructure: number;
            readonly lines: readonly {
              readonly what: string;
              readonly perYear: number;
              readonly source: string;
              readonly grade: string;
            }[];
            readonly outage: null | ConfidenceInterval;
          };
    };
  };
  readonly cost: {
    readonly infrastructure: number;
    readonly outage: null | ConfidenceInterval;
    readonly credits: null | ConfidenceInterval;
    readonly currency: string;
    readonly dataLoss?: undefined | number;
  };
  readonly warnings: readonly {
    readonly code: string;
    readonly text: string;
    readonly parts?:
      | undefined
      | readonly (
          | string
          | {
              readonly kind: string;
              readonly name: string;
              readonly value?: undefined | string;
              readonly verb?: undefined | string;
            }
          | {
              readonly kind: string;
              readonly role: string;
              readonly header: string;
              readonly unit?: undefined | string;
            }
          | { readonly kind: string; readonly text: string; readonly otherwise: string }
          | {
              readonly kind: string;
              readonly parts: readonly (
                | string
                | {
                    readonly kind: string;
                    readonly name: string;
                    readonly value?: undefined | string;
                    readonly verb?: undefined | string;
                  }
                | {
                    readonly kind: string;
                    readonly role: string;
                    readonly header: string;
                    readonly unit?: undefined | string;
                  }
                | { readonly kind: string; readonly text: string; readonly otherwise: string }
              )[];
            }
        )[];
    readonly field?: undefined | string;
  }[];
  readonly notModelled: readonly string[];
  readonly notes: readonly string[];
  readonly assumptions: readonly {
    readonly what: string;
    readonly value: string;
    readonly grade: string;
    readonly source: string;
    readonly services: readonly string[];
    readonly kind?: undefined | string;
    readonly derived?: undefined | boolean;
  }[];
  readonly assessment: {
    readonly scope: string;
    readonly environment: string;
    readonly downtimePerYear: {
      readonly cluster: number;
      readonly infrastructure: number;
      readonly production: number;
    };
    readonly intervals: {
      readonly cluster: { readonly low: number; readonly high: number };
      readonly infrastructure: { readonly low: number; readonly high: number };
      readonly production: { readonly low: number; readonly high: number };
    };
    readonly causes: readonly { readonly cause: string; readonly scope: string; readonly downtimePerYear: number }[];
    readonly annualCost: number;
    readonly infrastructureCost: number;
    readonly currency: string;
    readonly targets: readonly {
      readonly name: string;
      readonly asked: string;
      readonly got: string;
      readonly verdict: string;
      readonly verdicts: { readonly cluster: string; readonly infrastructure: string; readonly production: string };
      readonly limit?: undefined | string;
      readonly share?: undefined | string;
      readonly lostPlace?: undefined | string;
      readonly service?: undefined | string;
      readonly clusterOnlyIn?: undefined | readonly string[];
    }[];
  };
  readonly longestInTenYears: null | ConfidenceInterval;
  readonly mission: null | {
    readonly horizon: number;
    readonly downtime: ConfidenceInterval;
    readonly outages: ConfidenceInterval;
    readonly unreliability: ConfidenceInterval;
  };
  readonly mttf: null | ConfidenceInterval;
  readonly failureTable?:
    | undefined
    | readonly {
        readonly cause: string;
        readonly class: string;
        readonly perYear: null | number;
        readonly share: number;
        readonly recoveryTime: null | number;
        readonly dataLoss: null | number;
        readonly verdict: null | string;
        readonly subject?: undefined | string;
        readonly unknown?: undefined | readonly string[];
        readonly rto?: undefined | { readonly target: number; readonly verdict: string };
        readonly rpo?: undefined | { readonly target: number; readonly verdict: string };
        readonly wouldMiss?: undefined | readonly string[];
      }[];
  readonly unmodeled?: undefined | readonly string[];
  readonly pools?:
    | undefined
    | {
        readonly [key: string]: {
          readonly hosts: number;
          readonly utilization: { readonly cores: null | number; readonly memory: null | number };
          readonly toleratedFailures: number;
          readonly firstToWait: readonly string[];
          readonly sitesNotTolerated: readonly string[];
          readonly understood: string;
          readonly minimumHosts: number;
          readonly sites: readonly string[];
          readonly preemption: boolean;
          readonly hostFailuresPerYear: number;
          readonly meanRestart: number;
          readonly shortPerYear: number;
          readonly cost: {
            readonly infrastructure: number;
            readonly lines: readonly {
              readonly what: string;
              readonly perYear: number;
              readonly source: string;
              readonly grade: string;
            }[];
          };
        };
      };
  readonly failureDomains?:
    | undefined
    | readonly {
        readonly name: string;
        readonly kind: string;
        readonly in: readonly string[];
        readonly services: readonly string[];
        readonly wouldSave: null | number;
        readonly hosts?: undefined | number;
      }[];
  readonly approximation?: undefined | { readonly distributions: number; readonly areExponential: boolean };
  readonly defaultCounts?: undefined | { readonly quantities: number; readonly estimates: number };
  readonly forecast?:
    | undefined
    | {
        readonly downtimePerYear: { readonly mean: number; readonly low: number; readonly high: number };
        readonly availability: { readonly mean: number; readonly low: number; readonly high: number };
        readonly environment: string;
        readonly isModeled: boolean;
        readonly covers: string;
        readonly perService: {
          readonly downtimePerYear: { readonly mean: number; readonly low: number; readonly high: number };
          readonly availability: { readonly mean: number; readonly low: number; readonly high: number };
        };
        readonly clusterDowntimePerYear: number;
        readonly causes: readonly {
          readonly cause: string;
          readonly downtimePerYear: number;
          readonly share: number;
        }[];
        readonly atRisk: readonly {
          readonly name: string;
          readonly asked: string;
          readonly expected: string;
          readonly service?: undefined | string;
        }[];
        readonly assumptions: readonly {
          readonly what: string;
          readonly value: string;
          readonly grade: string;
          readonly source: string;
          readonly kind?: undefined | string;
          readonly derived?: undefined | boolean;
        }[];
      };
  readonly slo?:
    | undefined
    | {
        readonly missProbability: null | number;
        readonly promisable: number;
        readonly meanDowntime: number;
        readonly burn: readonly {
          readonly cause: string;
          readonly downtime: number;
          readonly share: number;
          readonly shareOfBudget: null | number;
        }[];
        readonly intervals: {
          readonly missProbability: null | ConfidenceInterval;
          readonly promisable: ConfidenceInterval;
          readonly longOutageProbability?: undefined | ConfidenceInterval;
        };
        readonly method: string;
        readonly simulatedWindows: number;
        readonly target: null | number;
        readonly window: number;
        readonly errorBudget: null | number;
        readonly longOutageProbability?: undefined | number;
        readonly longerThan?: undefined | number;
        readonly inProduction?:
          | undefined
          | {
              readonly missProbability: null | number;
              readonly promisable: number;
              readonly meanDowntime: number;
              readonly burn: readonly {
                readonly cause: string;
                readonly downtime: number;
                readonly share: number;
                readonly shareOfBudget: null | number;
              }[];
              readonly intervals: {
                readonly missProbability: null | ConfidenceInterval;
                readonly promisable: ConfidenceInterval;
                readonly longOutageProbability?: undefined | ConfidenceInterval;
              };
              readonly method: string;
              readonly simulatedWindows: number;
              readonly environment: string;
              readonly longOutageProbability?: undefined | number;
            };
      };
  readonly history?:
    | undefined
    | {
        readonly files: readonly { readonly file: string; readonly understood: string }[];
        readonly period: { readonly since: string; readonly until: string; readonly seconds: number };
        readonly of: string;
        readonly model: {
          readonly isBound: boolean;
          readonly downtimePerYear: number;
          readonly outagesPerYear: number;
          readonly low: number;
          readonly high: number;
        };
        readonly had: {
          readonly outages: number;
          readonly downtime: number;
          readonly downtimePerYear: number;
          readonly chance: number;
          readonly verdict: string;
          readonly outagesPerYear: number;
        };
        readonly leftOut: readonly {
          readonly outages: number;
          readonly downtime: number;
          readonly cause: string;
          readonly downtimePerYear: number;
          readonly section: string;
        }[];
        readonly rest: null | { readonly downtimePerYear: number; readonly chance: number; readonly verdict: string };
        readonly notes: readonly string[];
        readonly unknown?: undefined | number;
        readonly timeZone?: undefined | string;
        readonly serviceHours?: undefined | { readonly hours: string; readonly days: number; readonly seconds: number };
        readonly forecast?:
          | undefined
          | {
              readonly seconds: number;
              readonly level: number;
              readonly downtime: { readonly median: number; readonly low: number; readonly high: number };
              readonly availability: { readonly median: number; readonly low: number; readonly high: number };
              readonly fittedDowntime: number;
              readonly notes: readonly string[];
            };
        readonly production?:
          | undefined
          | {
              readonly environment: string;
              readonly downtimePerYear: { readonly mean: number; readonly low: number; readonly high: number };
            };
        readonly updatedEnvironment?:
          | undefined
          | {
              readonly environment: string;
              readonly outageRate: number;
              readonly outageDuration: number;
              readonly recordWeight: number;
              readonly downtimePerYear: number;
              readonly scenario: string;
            };
      };
  readonly cluster?: undefined | { readonly service: string; readonly keys: readonly string[] };
}

interface ExpectedMetricCheck {
  readonly figure: string;
  readonly reading: string;
  readonly expected: string | number;
  readonly got: null | string | number;
  readonly verdict: string;
  readonly why: string;
  readonly low?: undefined | number;
  readonly high?: undefined | number;
}

interface parseRestoresFileResult {
  readonly kind: string;
  readonly file: string;
  readonly count: number;
  readonly bytes: number;
  readonly rate: number;
  readonly slowest: number;
  readonly fastest: number;
  readonly warnings: readonly string[];
  readonly messages?: undefined | readonly TypedText[];
}

interface TypedText {
  readonly text: string;
  readonly parts?: undefined | readonly (string | FlagPart | ColumnPart | TerminalPart | AdvicePart)[];
}

interface parseTiersFileResult {
  readonly kind: string;
  readonly file: string;
  readonly tiers: readonly StatedTier[];
  readonly rules: readonly {
    readonly text: string;
    readonly conditions: readonly TierCondition[];
    readonly tier: string;
    readonly row: string;
  }[];
  readonly warnings: readonly string[];
  readonly unreadTargets?: undefined | readonly UnreadTargets[];
  readonly otherReading?:
    | undefined
    | { readonly doubts: readonly Doubt[]; readonly contents?: undefined | parseTiersFileResult };
  readonly messages?: undefined | readonly TypedText[];
}

interface StatedTier {
  readonly name: string;
  readonly row: string;
  readonly rto?: undefined | number;
  readonly rpo?: undefined | number;
  readonly downtimeCost?: undefined | MoneyRate;
  readonly after: readonly string[];
  readonly runsTwice?: undefined | boolean;
  readonly ransomwareRto?: undefined | number;
  readonly ransomwareRpo?: undefined | number;
}

interface MoneyRate {
  readonly perSecond: number;
  readonly currency: string;
}

interface TierCondition {
  readonly column: undefined | string;
  readonly pattern: string;
  readonly isNegated: boolean;
  readonly comparison?: undefined | string;
}

interface UnreadTargets {
  readonly kinds: readonly string[];
  readonly text: string;
  readonly parts?: undefined | readonly (string | FlagPart | ColumnPart | TerminalPart | AdvicePart)[];
}

interface Doubt {
  readonly condition: string;
  readonly remedy: string | TypedText;
  readonly choices?: undefined | readonly ColumnChoice[];
  readonly warning?: undefined | string;
  readonly matters?: undefined | string | { readonly column: string };
}

interface ColumnChoice {
  readonly role: string;
  readonly name: string;
}

interface RecoveryPlanResult {
  readonly formatVersion: string;
  readonly scenario: string;
  readonly read: readonly string[];
  readonly disasterRecovery: {
    readonly lostPlace: string;
    readonly place: string;
    readonly systemKind: string;
    readonly share: number;
    readonly verdict: string;
    readonly tiers: readonly {
      readonly name: string;
      readonly recoveryTime: number;
      readonly dataLoss: null | number;
      readonly verdict: null | string;
      readonly chanceOfRto: null | number;
      readonly transferEnd: null | number;
      readonly systems: number;
      readonly bytes: number;
      readonly rto: null | number;
      readonly rpo: null | number;
      readonly after: readonly string[];
      readonly strategy: string;
      readonly backupInterval: null | number;
      readonly backsUpMoreOften: boolean;
      readonly costPerYear: number;
      readonly obstacles: readonly string[];
      readonly runsTwice?: undefined | boolean;
      readonly steps?: undefined | readonly { readonly name: string; readonly seconds: number }[];
      readonly restoredCopy?: undefined | string;
      readonly newLogInterval?: undefined | number;
      readonly movesBackupOffSite?: undefined | boolean;
      readonly replica?: undefined | string;
    }[];
    readonly hosts: number;
    readonly storageBytes: number;
    readonly link: {
      readonly averageBitsPerSecond: number;
      readonly bitsPerSecond: number;
      readonly isStated: boolean;
      readonly neededBitsPerSecond: number;
      readonly firstCopyTime: null | number;
      readonly faster?:
        | undefined
        | { readonly bitsPerSecond: number; readonly firstCopyTime: number; readonly extraCostPerYear: number };
    };
    readonly fastDecisionTime: null | number;
    readonly currency: string;
    readonly costPerYear: number;
    readonly budget: null | number;
    readonly purchases: readonly {
      readonly item: string;
      readonly quantity: number;
      readonly price: null | number;
      readonly costPerYear: number;
    }[];
    readonly costPerYearInCloud: null | number;
    readonly downtimeCost: null | number;
    readonly downtimeCurrency: string;
    readonly restoreRate: {
      readonly bytesPerSecond: number;
      readonly source: string;
      readonly overLink?: undefined | number;
      readonly measured?:
        | undefined
        | {
            readonly file: string;
            readonly count: number;
            readonly bytes: number;
            readonly slowest: number;
            readonly fastest: number;
          };
    };
    readonly dailyChange: { readonly share: number; readonly isAssumed: boolean };
    readonly restoreOnly: {
      readonly recoveryTime: number;
      readonly bottleneck: string;
      readonly tiers: readonly {
        readonly name: string;
        readonly recoveryTime: number;
        readonly dataLoss: null | number;
        readonly verdict: null | string;
        readonly chanceOfRto: null | number;
        readonly transferEnd: null | number;
        readonly restoreRateNeeded: null | number;
      }[];
      readonly downtimeCost: null | number;
      readonly progress: readonly { readonly systems: number; readonly early: number; readonly late: number }[];
    };
    readonly progress: readonly { readonly systems: number; readonly early: number; readonly late: number }[];
    readonly runbook: readonly {
      readonly tier: string;
      readonly name: string;
      readonly count: number;
      readonly bytes: number;
      readonly isSizeAssumed: boolean;
      readonly start: number;
      readonly loaded: null | number;
      readonly end: number;
      readonly priority?: undefined | number;
    }[];
    readonly withoutSize: readonly string[];
    readonly withoutTier: readonly string[];
    readonly isExhaustive: boolean;
    readonly survive?: undefined | readonly string[];
    readonly staffCostPerYear?: undefined | number;
    readonly ifRunTwice?:
      | undefined
      | {
          readonly tiers: readonly string[];
          readonly meetsRto: readonly string[];
          readonly meetsRpo: readonly string[];
        };
    readonly host?:
      | undefined
      | { readonly name: string; readonly cores: number; readonly memoryBytes: number; readonly isAssumed: boolean };
    readonly costPerYearAtSecondSite?: undefined | null | number;
    readonly movesToCloud?: undefined | boolean;
    readonly costLeavesOut?: undefined | readonly string[];
    readonly startRate?: undefined | number;
    readonly people?: undefined | number;
    readonly bottleneck?: undefined | string;
    readonly fixes?:
      | undefined
      | readonly {
          readonly event: string;
          readonly meets: readonly string[];
          readonly savingPerYear: number;
          readonly restoreRate?: undefined | number;
          readonly startRate?: undefined | number;
          readonly people?: undefined | number;
        }[];
    readonly toMeasure?:
      | undefined
      | readonly {
          readonly what: string;
          readonly preset: string;
          readonly assumed: string;
          readonly setWith: readonly string[];
          readonly decides: string;
          readonly costPerYear: number;
          readonly ends: readonly {
            readonly value: string;
            readonly costPerYear: number;
            readonly missed: number;
            readonly recoveryTime: number;
          }[];
        }[];
    readonly notVaried?: undefined | readonly string[];
    readonly ransomware?:
      | undefined
      | {
          readonly recoveryTime: number;
          readonly range: { readonly low: number; readonly median: number; readonly high: number };
          readonly containmentTime: number;
          readonly bottleneck: string;
          readonly tiers: readonly {
            readonly name: string;
            readonly recoveryTime: number;
            readonly verdict: null | string;
            readonly chanceOfRto: null | number;
            readonly bytes: number;
            readonly rto: null | number;
            readonly rpo: null | number;
            readonly obstacles: readonly string[];
          }[];
          readonly noCleanCopy: number;
          readonly noCleanCopyToday: number;
          readonly dataLoss: null | number;
          readonly retention: number;
          readonly immutableRetention: null | number;
          readonly changes: readonly string[];
          readonly costPerYear: number;
          readonly optionalCostPerYear: number;
          readonly downtimeCost: null | number;
          readonly progress?:
            | undefined
            | readonly { readonly systems: number; readonly early: number; readonly late: number }[];
          readonly runbook?:
            | undefined
            | readonly {
                readonly tier: string;
                readonly name: string;
                readonly count: number;
                readonly bytes: number;
                readonly isSizeAssumed: boolean;
                readonly start: number;
                readonly loaded: null | number;
                readonly end: number;
                readonly priority?: undefined | number;
              }[];
        };
    readonly today?:
      | undefined
      | {
          readonly hasHosts: boolean;
          readonly recoveryTime: number;
          readonly downtimeCost: null | number;
          readonly progress: readonly { readonly systems: number; readonly early: number; readonly late: number }[];
          readonly missingHosts?: undefined | number;
        };
  };
  readonly warnings: readonly {
    readonly code: string;
    readonly text: string;
    readonly parts?:
      | undefined
      | readonly (
          | string
          | {
              readonly kind: string;
              readonly name: string;
              readonly value?: undefined | string;
              readonly verb?: undefined | string;
            }
          | {
              readonly kind: string;
              readonly role: string;
              readonly header: string;
              readonly unit?: undefined | string;
            }
          | { readonly kind: string; readonly text: string; readonly otherwise: string }
          | {
              readonly kind: string;
              readonly parts: readonly (
                | string
                | {
                    readonly kind: string;
                    readonly name: string;
                    readonly value?: undefined | string;
                    readonly verb?: undefined | string;
                  }
                | {
                    readonly kind: string;
                    readonly role: string;
                    readonly header: string;
                    readonly unit?: undefined | string;
                  }
                | { readonly kind: string; readonly text: string; readonly otherwise: string }
              )[];
            }
        )[];
    readonly field?: undefined | string;
  }[];
  readonly notes: readonly string[];
  readonly assumptions: readonly {
    readonly what: string;
    readonly value: string;
    readonly grade: string;
    readonly source: string;
    readonly kind?: undefined | string;
    readonly derived?: undefined | boolean;
  }[];
  readonly purchase?:
    | undefined
    | {
        readonly model: string;
        readonly hosts: number;
        readonly minimumHosts: number;
        readonly ownedHosts: number;
        readonly basis: string;
        readonly limit: null | string;
        readonly utilization: { readonly [key: string]: number };
        readonly currency: string;
        readonly growth: number;
        readonly horizon: number;
        readonly delivery: number;
        readonly orderEvery: number;
        readonly orders: readonly {
          readonly after: number;
          readonly date: null | string;
          readonly arrivesAfter: number;
          readonly hosts: number;
          readonly totalHosts: number;
          readonly cost: number;
        }[];
        readonly totalCost: number;
        readonly sizes: readonly {
          readonly spares: number;
          readonly hosts: number;
          readonly price: number;
          readonly costPerYear: number;
          readonly downtimePerYear: number;
          readonly hostDowntimePerYear: number;
          readonly maintenanceDowntimePerYear: number;
          readonly downtimeCostPerYear: null | number;
          readonly meetsTarget: null | boolean;
          readonly paysAbovePerMinute: null | number;
        }[];
        readonly quotes: readonly {
          readonly name: string;
          readonly hosts: number;
          readonly limit: null | string;
          readonly hostsNow: number;
          readonly hardware: number;
          readonly licensesPerYear: number;
          readonly totalCost: number;
          readonly downtimePerYear: number;
          readonly downtimeCostPerYear: null | number;
          readonly vendor?: undefined | string;
          readonly isRented?: undefined | boolean;
          readonly isLimitedByPods?: undefined | boolean;
        }[];
        readonly otherGrowth: readonly {
          readonly growth: number;
          readonly hostsNow: number;
          readonly nextOrderAfter: null | number;
          readonly finalHosts: number;
          readonly totalCost: number;
        }[];
        readonly demandUnit: string;
        readonly series: readonly {
          readonly after: number;
          readonly date: null | string;
          readonly demand: number;
          readonly usable: number;
          readonly hosts: number;
        }[];
        readonly billOfMaterials: readonly {
          readonly after: number;
          readonly date: null | string;
          readonly item: string;
          readonly kind: string;
          readonly quantity: number;
          readonly unitPrice: number;
          readonly years: null | number;
          readonly cost: number;
        }[];
        readonly vendor?: undefined | string;
        readonly isRented?: undefined | boolean;
        readonly host?:
          | undefined
          | {
              readonly cores: number;
              readonly memoryBytes: number;
              readonly gpus: number;
              readonly storageBytes: number;
            };
        readonly hostsForGrowth?: undefined | number;
        readonly hostsToRebuild?: undefined | number;
        readonly needs?:
          | undefined
          | readonly {
              readonly resource: string;
              readonly unit: string;
              readonly demand: number;
              readonly size: number;
              readonly usableShare: number;
              readonly overcommit: number;
              readonly maxUtilization: number;
              readonly hosts: number;
            }[];
        readonly spares?: undefined | number;
        readonly isLimitedByPods?: undefined | boolean;
        readonly zoneLossUtilization?: undefined | { readonly [key: string]: number };
        readonly designs?:
          | undefined
          | readonly {
              readonly kind: string;
              readonly product: null | string;
              readonly model: string;
              readonly hosts: number;
              readonly zones: number;
              readonly hasWitness: boolean;
              readonly arrays: number;
              readonly arrayPrice: null | number;
              readonly price: number;
              readonly totalCost: number;
              readonly afterDiskFailure: string;
              readonly workloadsPerHost: number;
              readonly failureTable: readonly {
                readonly cause: string;
                readonly class: string;
                readonly perYear: null | number;
                readonly share: number;
                readonly recoveryTime: null | number;
                readonly dataLoss: null | number;
                readonly verdict: null | string;
                readonly subject?: undefined | string;
                readonly unknown?: undefined | readonly string[];
                readonly rto?: undefined | { readonly target: number; readonly verdict: string };
                readonly rpo?: undefined | { readonly target: number; readonly verdict: string };
                readonly wouldMiss?: undefined | readonly string[];
              }[];
              readonly verdict: null | string;
              readonly isEligible: boolean;
              readonly withoutRebuild?: undefined | { readonly hosts: number; readonly price: number };
            }[];
        readonly arrayBreakEven?:
          | undefined
          | { readonly price: number; readonly array: number; readonly rival: number };
        readonly isHostAssumed?: undefined | boolean;
        readonly leavesOut?: undefined | readonly string[];
      };
  readonly hosts?:
    | undefined
    | {
        readonly formatVersion: string;
        readonly scenario: string;
        readonly read: readonly string[];
        readonly clusters: readonly {
          readonly name: string;
          readonly workloads: {
            readonly count: number;
            readonly cores: number;
            readonly memoryBytes: number;
            readonly gpus: number;
            readonly storageBytes: number;
          };
          readonly hosts: {
            readonly count: number;
            readonly cores: number;
            readonly memoryBytes: number;
            readonly gpus: number;
            readonly storageBytes: number;
          };
          readonly licenses: null | number;
          readonly today: null | {
            readonly hasSpare: boolean;
            readonly hostsNeeded: null | number;
            readonly limit: null | string;
            readonly utilization: { readonly [key: string]: number };
            readonly lastsFor: null | number;
            readonly lastsUntil: null | string;
            readonly roomToGrow: null | number;
            readonly isLimitedByPods?: undefined | boolean;
            readonly canRebuild?: undefined | boolean;
            readonly density?:
              | undefined
              | {
                  readonly vcpusPerCore: number;
                  readonly hosts: number;
                  readonly assumed: number;
                  readonly afterMargins: number;
                  readonly assumedHosts: number;
                };
          };
          readonly room?:
            | undefined
            | {
                readonly vcpus: number;
                readonly memoryBytes: number;
                readonly gpus: number;
                readonly storage?:
                  | undefined
                  | {
                      readonly bytes: number;
                      readonly bytesWithAllHosts: number;
                      readonly bytesBeforeReserves: number;
                      readonly canRebuild: boolean;
                    };
              };
          readonly purchase?:
            | undefined
            | {
                readonly model: string;
                readonly hosts: number;
                readonly minimumHosts: number;
                readonly ownedHosts: number;
                readonly basis: string;
                readonly limit: null | string;
                readonly utilization: { readonly [key: string]: number };
                readonly currency: string;
                readonly growth: number;
                readonly horizon: number;
                readonly delivery: number;
                readonly orderEvery: number;
                readonly orders: readonly {
                  readonly after: number;
                  readonly date: null | string;
                  readonly arrivesAfter: number;
                  readonly hosts: number;
                  readonly totalHosts: number;
                  readonly cost: number;
                }[];
                readonly totalCost: number;
                readonly sizes: readonly {
                  readonly spares: number;
                  readonly hosts: number;
                  readonly price: number;
                  readonly costPerYear: number;
                  readonly downtimePerYear: number;
                  readonly hostDowntimePerYear: number;
                  readonly maintenanceDowntimePerYear: number;
                  readonly downtimeCostPerYear: null | number;
                  readonly meetsTarget: null | boolean;
                  readonly paysAbovePerMinute: null | number;
                }[];
                readonly quotes: readonly {
                  readonly name: string;
                  readonly hosts: number;
                  readonly limit: null | string;
                  readonly hostsNow: number;
                  readonly hardware: number;
                  readonly licensesPerYear: number;
                  readonly totalCost: number;
                  readonly downtimePerYear: number;
                  readonly downtimeCostPerYear: null | number;
                  readonly vendor?: undefined | string;
                  readonly isRented?: undefined | boolean;
                  readonly isLimitedByPods?: undefined | boolean;
                }[];
                readonly otherGrowth: readonly {
                  readonly growth: number;
                  readonly hostsNow: number;
                  readonly nextOrderAfter: null | number;
                  readonly finalHosts: number;
                  readonly totalCost: number;
                }[];
                readonly demandUnit: string;
                readonly series: readonly {
                  readonly after: number;
                  readonly date: null | string;
                  readonly demand: number;
                  readonly usable: number;
                  readonly hosts: number;
                }[];
                readonly billOfMaterials: readonly {
                  readonly after: number;
                  readonly date: null | string;
                  readonly item: string;
                  readonly kind: string;
                  readonly quantity: number;
                  readonly unitPrice: number;
                  readonly years: null | number;
                  readonly cost: number;
                }[];
                readonly vendor?: undefined | string;
                readonly isRented?: undefined | boolean;
                readonly host?:
                  | undefined
                  | {
                      readonly cores: number;
                      readonly memoryBytes: number;
                      readonly gpus: number;
                      readonly storageBytes: number;
                    };
                readonly hostsForGrowth?: undefined | number;
                readonly hostsToRebuild?: undefined | number;
                readonly needs?:
                  | undefined
                  | readonly {
                      readonly resource: string;
                      readonly unit: string;
                      readonly demand: number;
                      readonly size: number;
                      readonly usableShare: number;
                      readonly overcommit: number;
                      readonly maxUtilization: number;
                      readonly hosts: number;
                    }[];
                readonly spares?: undefined | number;
                readonly isLimitedByPods?: undefined | boolean;
                readonly zoneLossUtilization?: undefined | { readonly [key: string]: number };
                readonly designs?:
                  | undefined
                  | readonly {
                      readonly kind: string;
                      readonly product: null | string;
                      readonly model: string;
                      readonly hosts: number;
                      readonly zones: number;
                      readonly hasWitness: boolean;
                      readonly arrays: number;
                      readonly arrayPrice: null | number;
                      readonly price: number;
                      readonly totalCost: number;
                      readonly afterDiskFailure: string;
                      readonly workloadsPerHost: number;
                      readonly failureTable: readonly {
                        readonly cause: string;
                        readonly class: string;
                        readonly perYear: null | number;
                        readonly share: number;
                        readonly recoveryTime: null | number;
                        readonly dataLoss: null | number;
                        readonly verdict: null | string;
                        readonly subject?: undefined | string;
                        readonly unknown?: undefined | readonly string[];
                        readonly rto?: undefined | { readonly target: number; readonly verdict: string };
                        readonly rpo?: undefined | { readonly target: number; readonly verdict: string };
                        readonly wouldMiss?: undefined | readonly string[];
                      }[];
                      readonly verdict: null | string;
                      readonly isEligible: boolean;
                      readonly withoutRebuild?: undefined | { readonly hosts: number; readonly price: number };
                    }[];
                readonly arrayBreakEven?:
                  | undefined
                  | { readonly price: number; readonly array: number; readonly rival: number };
                readonly isHostAssumed?: undefined | boolean;
                readonly leavesOut?: undefined | readonly string[];
              };
        }[];
        readonly rules: readonly string[];
        readonly notes: readonly string[];
        readonly assumptions: readonly {
          readonly what: string;
          readonly value: string;
          readonly grade: string;
          readonly source: string;
          readonly kind?: undefined | string;
          readonly derived?: undefined | boolean;
        }[];
        readonly budget?:
          | undefined
          | {
              readonly limits: string;
              readonly amount: number;
              readonly currency: string;
              readonly cost: number;
              readonly unpriced: readonly string[];
              readonly verdict: string;
            };
        readonly density?:
          | undefined
          | {
              readonly vcpusPerCore: number;
              readonly hosts: number;
              readonly assumed: number;
              readonly afterMargins: number;
              readonly assumedHosts: number;
            };
        readonly assessment?:
          | undefined
          | {
              readonly scope: string;
              readonly environment: string;
              readonly downtimePerYear: {
                readonly cluster: number;
                readonly infrastructure: number;
                readonly production: number;
              };
              readonly intervals: {
                readonly cluster: { readonly low: number; readonly high: number };
                readonly infrastructure: { readonly low: number; readonly high: number };
                readonly production: { readonly low: number; readonly high: number };
              };
              readonly causes: readonly {
                readonly cause: string;
                readonly scope: string;
                readonly downtimePerYear: number;
              }[];
              readonly annualCost: number;
              readonly infrastructureCost: number;
              readonly currency: string;
              readonly targets: readonly {
                readonly name: string;
                readonly asked: string;
                readonly got: string;
                readonly verdict: string;
                readonly verdicts: {
                  readonly cluster: string;
                  readonly infrastructure: string;
                  readonly production: string;
                };
                readonly limit?: undefined | string;
                readonly share?: undefined | string;
                readonly lostPlace?: undefined | string;
                readonly service?: undefined | string;
                readonly clusterOnlyIn?: undefined | readonly string[];
              }[];
            };
        readonly outOfReach?:
          | undefined
          | { readonly cause: string; readonly downtimePerYear: number; readonly hostsInZones: null | number };
        readonly failureTable?:
          | undefined
          | readonly {
              readonly cause: string;
              readonly class: string;
              readonly perYear: null | number;
              readonly share: number;
              readonly recoveryTime: null | number;
              readonly dataLoss: null | number;
              readonly verdict: null | string;
              readonly subject?: undefined | string;
              readonly unknown?: undefined | readonly string[];
              readonly rto?: undefined | { readonly target: number; readonly verdict: string };
              readonly rpo?: undefined | { readonly target: number; readonly verdict: string };
              readonly wouldMiss?: undefined | readonly string[];
            }[];
        readonly messages?:
          | undefined
          | readonly {
              readonly text: string;
              readonly parts?:
                | undefined
                | readonly (
                    | string
                    | {
                        readonly kind: string;
                        readonly name: string;
                        readonly value?: undefined | string;
                        readonly verb?: undefined | string;
                      }
                    | {
                        readonly kind: string;
                        readonly role: string;
                        readonly header: string;
                        readonly unit?: undefined | string;
                      }
                    | { readonly kind: string; readonly text: string; readonly otherwise: string }
                    | {
                        readonly kind: string;
                        readonly parts: readonly (
                          | string
                          | {
                              readonly kind: string;
                              readonly name: string;
                              readonly value?: undefined | string;
                              readonly verb?: undefined | string;
                            }
                          | {
                              readonly kind: string;
                              readonly role: string;
                              readonly header: string;
                              readonly unit?: undefined | string;
                            }
                          | { readonly kind: string; readonly text: string; readonly otherwise: string }
                        )[];
                      }
                  )[];
            }[];
        readonly defaultCounts?: undefined | { readonly quantities: number; readonly estimates: number };
      };
  readonly total?:
    | undefined
    | {
        readonly now: number;
        readonly perYear: number;
        readonly verdict: string;
        readonly currency: string;
        readonly bill: readonly {
          readonly now: number;
          readonly perYear: number;
          readonly for: string;
          readonly item: string;
          readonly quantity: number;
        }[];
        readonly leavesOut: readonly string[];
        readonly budget?:
          | undefined
          | {
              readonly limits: string;
              readonly amount: number;
              readonly currency: string;
              readonly cost: number;
              readonly unpriced: readonly string[];
              readonly verdict: string;
            };
      };
  readonly release?: undefined | string;
  readonly columns?:
    | undefined
    | readonly {
        readonly file: string;
        readonly sheet: null | string;
        readonly column: string;
        readonly header: string;
        readonly role: null | string;
        readonly unit: null | string;
      }[];
  readonly failureTable?:
    | undefined
    | readonly {
        readonly cause: string;
        readonly class: string;
        readonly perYear: null | number;
        readonly share: number;
        readonly recoveryTime: null | number;
        readonly dataLoss: null | number;
        readonly verdict: null | string;
        readonly subject?: undefined | string;
        readonly unknown?: undefined | readonly string[];
        readonly rto?: undefined | { readonly target: number; readonly verdict: string };
        readonly rpo?: undefined | { readonly target: number; readonly verdict: string };
        readonly wouldMiss?: undefined | readonly string[];
      }[];
  readonly localChanges?:
    | undefined
    | {
        readonly scope: string;
        readonly assessment: null | {
          readonly scope: string;
          readonly environment: string;
          readonly downtimePerYear: {
            readonly cluster: number;
            readonly infrastructure: number;
            readonly production: number;
          };
          readonly intervals: {
            readonly cluster: { readonly low: number; readonly high: number };
            readonly infrastructure: { readonly low: number; readonly high: number };
            readonly production: { readonly low: number; readonly high: number };
          };
          readonly causes: readonly {
            readonly cause: string;
            readonly scope: string;
            readonly downtimePerYear: number;
          }[];
          readonly annualCost: number;
          readonly infrastructureCost: number;
          readonly currency: string;
          readonly targets: readonly {
            readonly name: string;
            readonly asked: string;
            readonly got: string;
            readonly verdict: string;
            readonly verdicts: {
              readonly cluster: string;
              readonly infrastructure: string;
              readonly production: string;
            };
            readonly limit?: undefined | string;
            readonly share?: undefined | string;
            readonly lostPlace?: undefined | string;
            readonly service?: undefined | string;
            readonly clusterOnlyIn?: undefined | readonly string[];
          }[];
        };
        readonly seed: string;
        readonly currency: string;
        readonly asked: { readonly [key: string]: unknown };
        readonly minimizes: string;
        readonly budget: null | number;
        readonly today: {
          readonly singlePoints: readonly (
            | { readonly service: string; readonly faults: readonly string[] }
            | { readonly site: string; readonly services: readonly string[] }
          )[];
          readonly seen: readonly string[];
          readonly changes: readonly string[];
          readonly extraCost: number;
          readonly downtimePerYear: number;
          readonly loss: null | number;
          readonly infrastructure: number;
          readonly totalCost: number;
          readonly availability: number;
          readonly targets: readonly {
            readonly service: null | string;
            readonly objective: string;
            readonly target: number;
            readonly result: number;
            readonly required: number;
            readonly met: boolean;
            readonly unmet?:
              | undefined
              | { readonly isInconclusive: boolean; readonly got: string; readonly lostPlace?: undefined | string };
          }[];
          readonly meetsTargets: boolean;
          readonly services: {
            readonly [key: string]: {
              readonly kind: string;
              readonly understood: string;
              readonly nodes: number;
              readonly dependsOn: readonly {
                readonly of: readonly string[];
                readonly need: number;
                readonly hard: boolean;
                readonly failover?: undefined | number;
                readonly failoverSuccess?: undefined | number;
                readonly recoveryTime?: undefined | number;
              }[];
              readonly count: number;
              readonly impact: number;
              readonly downtimePerYear: number;
              readonly loss: number;
              readonly infrastructure: number;
              readonly pool?: undefined | string;
              readonly managed?:
                | undefined
                | {
                    readonly name: string;
                    readonly title: string;
                    readonly scope: string;
                    readonly sites: readonly string[];
                    readonly basis: string;
                    readonly sla: null | number;
                    readonly slaSource: null | string;
                    readonly failoverTime: null | number;
                    readonly instances: number;
                    readonly size: null | string;
                  };
            };
          };
          readonly failureDomains?:
            | undefined
            | readonly {
                readonly name: string;
                readonly kind: string;
                readonly in: readonly string[];
                readonly services: readonly string[];
                readonly wouldSave: null | number;
                readonly hosts?: undefined | number;
              }[];
        };
        readonly recommendation: null | {
          readonly singlePoints: readonly (
            | { readonly service: string; readonly faults: readonly string[] }
            | { readonly site: string; readonly services: readonly string[] }
          )[];
          readonly seen: readonly string[];
          readonly changes: readonly string[];
          readonly extraCost: number;
          readonly downtimePerYear: number;
          readonly loss: null | number;
          readonly infrastructure: number;
          readonly totalCost: number;
          readonly availability: number;
          readonly targets: readonly {
            readonly service: null | string;
            readonly objective: string;
            readonly target: number;
            readonly result: number;
            readonly required: number;
            readonly met: boolean;
            readonly unmet?:
              | undefined
              | { readonly isInconclusive: boolean; readonly got: string; readonly lostPlace?: undefined | string };
          }[];
          readonly meetsTargets: boolean;
          readonly services: {
            readonly [key: string]: {
              readonly kind: string;
              readonly understood: string;
              readonly nodes: number;
              readonly dependsOn: readonly {
                readonly of: readonly string[];
                readonly need: number;
                readonly hard: boolean;
                readonly failover?: undefined | number;
                readonly failoverSuccess?: undefined | number;
                readonly recoveryTime?: undefined | number;
              }[];
              readonly count: number;
              readonly impact: number;
              readonly downtimePerYear: number;
              readonly loss: number;
              readonly infrastructure: number;
              readonly pool?: undefined | string;
              readonly managed?:
                | undefined
                | {
                    readonly name: string;
                    readonly title: string;
                    readonly scope: string;
                    readonly sites: readonly string[];
                    readonly basis: string;
                    readonly sla: null | number;
                    readonly slaSource: null | string;
                    readonly failoverTime: null | number;
                    readonly instances: number;
                    readonly size: null | string;
                  };
            };
          };
          readonly scenario: { readonly [key: string]: unknown };
          readonly purchases: readonly {
            readonly for: null | string;
            readonly what: string;
            readonly quantity: number;
            readonly each: number;
            readonly every: number;
            readonly perYear: number;
          }[];
          readonly wouldChangeIf: readonly {
            readonly input: string;
            readonly of: null | string;
            readonly direction: string;
            readonly value: number;
            readonly instead: null | readonly string[];
            readonly text: string;
          }[];
          readonly failureDomains?:
            | undefined
            | readonly {
                readonly name: string;
                readonly kind: string;
                readonly in: readonly string[];
                readonly services: readonly string[];
                readonly wouldSave: null | number;
                readonly hosts?: undefined | number;
              }[];
        };
        readonly closest: null | {
          readonly singlePoints: readonly (
            | { readonly service: string; readonly faults: readonly string[] }
            | { readonly site: string; readonly services: readonly string[] }
          )[];
          readonly seen: readonly string[];
          readonly changes: readonly string[];
          readonly extraCost: number;
          readonly downtimePerYear: number;
          readonly loss: null | number;
          readonly infrastructure: number;
          readonly totalCost: number;
          readonly availability: number;
          readonly targets: readonly {
            readonly service: null | string;
            readonly objective: string;
            readonly target: number;
            readonly result: number;
            readonly required: number;
            readonly met: boolean;
            readonly unmet?:
              | undefined
              | { readonly isInconclusive: boolean; readonly got: string; readonly lostPlace?: undefined | string };
          }[];
          readonly meetsTargets: boolean;
          readonly services: {
            readonly [key: string]: {
              readonly kind: string;
              readonly understood: string;
              readonly nodes: number;
              readonly dependsOn: readonly {
                readonly of: readonly string[];
                readonly need: number;
                readonly hard: boolean;
                readonly failover?: undefined | number;
                readonly failoverSuccess?: undefined | number;
                readonly recoveryTime?: undefined | number;
              }[];
              readonly count: number;
              readonly impact: number;
              readonly downtimePerYear: number;
              readonly loss: number;
              readonly infrastructure: number;
              readonly pool?: undefined | string;
              readonly managed?:
                | undefined
                | {
                    readonly name: string;
                    readonly title: string;
                    readonly scope: string;
                    readonly sites: readonly string[];
                    readonly basis: string;
                    readonly sla: null | number;
                    readonly slaSource: null | string;
                    readonly failoverTime: null | number;
                    readonly instances: number;
                    readonly size: null | string;
                  };
            };
          };
          readonly failureDomains?:
            | undefined
            | readonly {
                readonly name: string;
                readonly kind: string;
                readonly in: readonly string[];
                readonly services: readonly string[];
                readonly wouldSave: null | number;
                readonly hosts?: undefined | number;
              }[];
        };
        readonly alternatives: readonly {
          readonly changes: readonly string[];
          readonly extraCost: number;
          readonly downtimePerYear: number;
          readonly loss: null | number;
          readonly infrastructure: number;
          readonly totalCost: number;
          readonly availability: number;
          readonly targets: readonly {
            readonly service: null | string;
            readonly objective: string;
            readonly target: number;
            readonly result: number;
            readonly required: number;
            readonly met: boolean;
            readonly unmet?:
              | undefined
              | { readonly isInconclusive: boolean; readonly got: string; readonly lostPlace?: undefined | string };
          }[];
          readonly meetsTargets: boolean;
          readonly is: readonly string[];
        }[];
        readonly changes: readonly {
          readonly id: string;
          readonly name: string;
          readonly subject: null | string;
          readonly source: string;
          readonly extraCost: number;
          readonly downtimeRemoved: number;
          readonly lossAvoided: null | number;
          readonly recommended: boolean;
          readonly notes: readonly string[];
          readonly settings?:
            | undefined
            | readonly {
                readonly key: string;
                readonly label: string;
                readonly before: string;
                readonly after: string;
              }[];
        }[];
        readonly front: readonly {
          readonly changes: readonly string[];
          readonly extraCost: number;
          readonly downtimePerYear: number;
          readonly loss: null | number;
        }[];
        readonly search: { readonly isExhaustive: boolean; readonly evaluated: number };
        readonly notCountedPerYear: number;
        readonly measures?:
          | undefined
          | {
              readonly rows: readonly {
                readonly measure: string;
                readonly label: string;
                readonly costPerYear: number;
                readonly downtimeSavedPerYear: number;
                readonly isChosen: boolean;
                readonly scope?: undefined | string;
              }[];
              readonly conclusion: null | string;
            };
        readonly isSimulated?: undefined | boolean;
      };
  readonly overall?: undefined | { readonly verdict: string; readonly costPerYear: number };
  readonly messages?:
    | undefined
    | readonly {
        readonly text: string;
        readonly parts?:
          | undefined
          | readonly (
              | string
              | {
                  readonly kind: string;
                  readonly name: string;
                  readonly value?: undefined | string;
                  readonly verb?: undefined | string;
                }
              | {
                  readonly kind: string;
                  readonly role: string;
                  readonly header: string;
                  readonly unit?: undefined | string;
                }
              | { readonly kind: string; readonly text: string; readonly otherwise: string }
              | {
                  readonly kind: string;
                  readonly parts: readonly (
                    | string
                    | {
                        readonly kind: string;
                        readonly name: string;
                        readonly value?: undefined | string;
                        readonly verb?: undefined | string;
                      }
                    | {
                        readonly kind: string;
                        readonly role: string;
                        readonly header: string;
                        readonly unit?: undefined | string;
                      }
                    | { readonly kind: string; readonly text: string; readonly otherwise: string }
                  )[];
                }
            )[];
      }[];
  readonly defaultCounts?: undefined | { readonly quantities: number; readonly estimates: number };
}

interface ImportedSlo {
  readonly name: string;
  readonly at: SourceLocation;
  readonly slo: { readonly target: string; readonly window?: undefined | string };
  readonly omission?: undefined | UnmodeledConfigItem;
  readonly notes: readonly string[];
}

interface SourceLocation {
  readonly file: string;
  readonly line: number;
}

interface UnmodeledConfigItem {
  readonly at: SourceLocation;
  readonly text: string;
  readonly shortText?: undefined | string;
  readonly kind?: undefined | string;
  readonly service?: undefined | string;
}

interface StackComparisonResult {
  readonly defaultCounts?: undefined | { readonly quantities: number; readonly estimates: number };
  readonly unit: {
    readonly services: number;
    readonly because: string;
    readonly state?: undefined | string;
    readonly nodesPerService?: undefined | number;
    readonly demand?: undefined | number;
  };
  readonly recommended?: undefined | null | string;
  readonly results: readonly (
    | {
        readonly replications: number;
        readonly simulatedYears: number;
        readonly cut: boolean;
        readonly effectiveSampleSize: null | number;
        readonly formatVersion: string;
        readonly scenario: string;
        readonly architecture: string;
        readonly nodes: number;
        readonly understood: string;
        readonly seed: string;
        readonly method: string;
        readonly choice: {
          readonly asked: string;
          readonly why: string;
          readonly fellBack: boolean;
          readonly length?: undefined | number;
        };
        readonly rto: null | {
          readonly objective: null | number;
          readonly from: string;
          readonly at: null | string;
          readonly violationsPerYear: ConfidenceInterval;
          readonly yearWithout: ConfidenceInterval;
          readonly withinShare: null | ConfidenceInterval;
          readonly kept: ConfidenceInterval;
          readonly verdict: string;
          readonly least?: undefined | string;
          readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
          readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
          readonly lacks?: undefined | string;
          readonly byClass?:
            | undefined
            | {
                readonly storage?:
                  | undefined
                  | {
                      readonly objective: number;
                      readonly inModel: boolean;
                      readonly violationsPerYear: ConfidenceInterval;
                      readonly yearWithout: ConfidenceInterval;
                      readonly kept: ConfidenceInterval;
                      readonly verdict: string;
                      readonly withinShare: null | ConfidenceInterval;
                      readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                      readonly decidedBy?:
                        | undefined
                        | { readonly cause: string; readonly subject?: undefined | string };
                    };
                readonly zone?:
                  | undefined
                  | {
                      readonly objective: number;
                      readonly inModel: boolean;
                      readonly violationsPerYear: ConfidenceInterval;
                      readonly yearWithout: ConfidenceInterval;
                      readonly kept: ConfidenceInterval;
                      readonly verdict: string;
                      readonly withinShare: null | ConfidenceInterval;
                      readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                      readonly decidedBy?:
                        | undefined
                        | { readonly cause: string; readonly subject?: undefined | string };
                    };
                readonly application?:
                  | undefined
                  | {
                      readonly objective: number;
                      readonly inModel: boolean;
                      readonly violationsPerYear: ConfidenceInterval;
                      readonly yearWithout: ConfidenceInterval;
                      readonly kept: ConfidenceInterval;
                      readonly verdict: string;
                      readonly withinShare: null | ConfidenceInterval;
                      readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                      readonly decidedBy?:
                        | undefined
                        | { readonly cause: string; readonly subject?: undefined | string };
                    };
                readonly corruption?:
                  | undefined
                  | {
                      readonly objective: number;
                      readonly inModel: boolean;
                      readonly violationsPerYear: ConfidenceInterval;
                      readonly yearWithout: ConfidenceInterval;
                      readonly kept: ConfidenceInterval;
                      readonly verdict: string;
                      readonly withinShare: null | ConfidenceInterval;
                      readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                      readonly decidedBy?:
                        | undefined
                        | { readonly cause: string; readonly subject?: undefined | string };
                    };
                readonly node?:
                  | undefined
                  | {
                      readonly objective: number;
                      readonly inModel: boolean;
                      readonly violationsPerYear: ConfidenceInterval;
                      readonly yearWithout: ConfidenceInterval;
                      readonly kept: ConfidenceInterval;
                      readonly verdict: string;
                      readonly withinShare: null | ConfidenceInterval;
                      readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                      readonly decidedBy?:
                        | undefined
                        | { readonly cause: string; readonly subject?: undefined | string };
                    };
                readonly region?:
                  | undefined
                  | {
                      readonly objective: number;
                      readonly inModel: boolean;
                      readonly violationsPerYear: ConfidenceInterval;
                      readonly yearWithout: ConfidenceInterval;
                      readonly kept: ConfidenceInterval;
                      readonly verdict: string;
                      readonly withinShare: null | ConfidenceInterval;
                      readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                      readonly decidedBy?:
                        | undefined
                        | { readonly cause: string; readonly subject?: undefined | string };
                    };
                readonly default?:
                  | undefined
                  | {
                      readonly objective: number;
                      readonly inModel: boolean;
                      readonly violationsPerYear: ConfidenceInterval;
                      readonly yearWithout: ConfidenceInterval;
                      readonly kept: ConfidenceInterval;
                      readonly verdict: string;
                      readonly withinShare: null | ConfidenceInterval;
                      readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                      readonly decidedBy?:
                        | undefined
                        | { readonly cause: string; readonly subject?: undefined | string };
                    };
                readonly network?:
                  | undefined
                  | {
                      readonly objective: number;
                      readonly inModel: boolean;
                      readonly violationsPerYear: ConfidenceInterval;
                      readonly yearWithout: ConfidenceInterval;
                      readonly kept: ConfidenceInterval;
                      readonly verdict: string;
                      readonly withinShare: null | ConfidenceInterval;
                      readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                      readonly decidedBy?:
                        | undefined
                        | { readonly cause: string; readonly subject?: undefined | string };
                    };
              };
          readonly outOfScope?: undefined | readonly string[];
        };
        readonly rpo: null | {
          readonly lossPerIncident: null | {
            readonly mean: ConfidenceInterval;
            readonly p5: ConfidenceInterval;
            readonly p50: ConfidenceInterval;
            readonly p95: ConfidenceInterval;
            readonly p99: ConfidenceInterval;
            readonly count: number;
            readonly max: null | number;
          };
          readonly causes: {
            readonly storage?:
              | undefined
              | {
                  readonly from: string;
                  readonly perYear: ConfidenceInterval;
                  readonly longest: null | number;
                  readonly longestByItself?: undefined | number;
                };
            readonly corruption?:
              | undefined
              | {
                  readonly from: string;
                  readonly perYear: ConfidenceInterval;
                  readonly longest: null | number;
                  readonly longestByItself?: undefined | number;
                };
            readonly alone?:
              | undefined
              | {
                  readonly from: string;
                  readonly perYear: ConfidenceInterval;
                  readonly longest: null | number;
                  readonly longestByItself?: undefined | number;
                };
            readonly everything?:
              | undefined
              | {
                  readonly from: string;
                  readonly perYear: ConfidenceInterval;
                  readonly longest: null | number;
                  readonly longestByItself?: undefined | number;
                };
            readonly interruption?:
              | undefined
              | {
                  readonly from: string;
                  readonly perYear: ConfidenceInterval;
                  readonly longest: null | number;
                  readonly longestByItself?: undefined | number;
                };
            readonly isolation?:
              | undefined
              | {
                  readonly from: string;
                  readonly perYear: ConfidenceInterval;
                  readonly longest: null | number;
                  readonly longestByItself?: undefined | number;
                };
            readonly takeover?:
              | undefined
              | {
                  readonly from: string;
                  readonly perYear: ConfidenceInterval;
                  readonly longest: null | number;
                  readonly longestByItself?: undefined | number;
                };
          };
          readonly objective: null | number;
          readonly violationsPerYear: ConfidenceInterval;
          readonly yearWithout: ConfidenceInterval;
          readonly kept: ConfidenceInterval;
          readonly verdict: string;
          readonly least?: undefined | string;
          readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
          readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
          readonly byClass?:
            | undefined
            | {
                readonly storage?:
                  | undefined
                  | {
                      readonly objective: number;
                      readonly inModel: boolean;
                      readonly violationsPerYear: ConfidenceInterval;
                      readonly yearWithout: ConfidenceInterval;
                      readonly kept: ConfidenceInterval;
                      readonly verdict: string;
                      readonly lossPerIncident: null | {
                        readonly mean: ConfidenceInterval;
                        readonly p5: ConfidenceInterval;
                        readonly p50: ConfidenceInterval;
                        readonly p95: ConfidenceInterval;
                        readonly p99: ConfidenceInterval;
                        readonly count: number;
                        readonly max: null | number;
                      };
                      readonly causes: {
                        readonly storage?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly corruption?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly alone?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly everything?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly interruption?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly isolation?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly takeover?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                      };
                      readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                      readonly decidedBy?:
                        | undefined
                        | { readonly cause: string; readonly subject?: undefined | string };
                    };
                readonly zone?:
                  | undefined
                  | {
                      readonly objective: number;
                      readonly inModel: boolean;
                      readonly violationsPerYear: ConfidenceInterval;
                      readonly yearWithout: ConfidenceInterval;
                      readonly kept: ConfidenceInterval;
                      readonly verdict: string;
                      readonly lossPerIncident: null | {
                        readonly mean: ConfidenceInterval;
                        readonly p5: ConfidenceInterval;
                        readonly p50: ConfidenceInterval;
                        readonly p95: ConfidenceInterval;
                        readonly p99: ConfidenceInterval;
                        readonly count: number;
                        readonly max: null | number;
                      };
                      readonly causes: {
                        readonly storage?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly corruption?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly alone?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly everything?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly interruption?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly isolation?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly takeover?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                      };
                      readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                      readonly decidedBy?:
                        | undefined
                        | { readonly cause: string; readonly subject?: undefined | string };
                    };
                readonly application?:
                  | undefined
                  | {
                      readonly objective: number;
                      readonly inModel: boolean;
                      readonly violationsPerYear: ConfidenceInterval;
                      readonly yearWithout: ConfidenceInterval;
                      readonly kept: ConfidenceInterval;
                      readonly verdict: string;
                      readonly lossPerIncident: null | {
                        readonly mean: ConfidenceInterval;
                        readonly p5: ConfidenceInterval;
                        readonly p50: ConfidenceInterval;
                        readonly p95: ConfidenceInterval;
                        readonly p99: ConfidenceInterval;
                        readonly count: number;
                        readonly max: null | number;
                      };
                      readonly causes: {
                        readonly storage?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly corruption?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly alone?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly everything?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly interruption?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly isolation?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly takeover?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                      };
                      readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                      readonly decidedBy?:
                        | undefined
                        | { readonly cause: string; readonly subject?: undefined | string };
                    };
                readonly corruption?:
                  | undefined
                  | {
                      readonly objective: number;
                      readonly inModel: boolean;
                      readonly violationsPerYear: ConfidenceInterval;
                      readonly yearWithout: ConfidenceInterval;
                      readonly kept: ConfidenceInterval;
                      readonly verdict: string;
                      readonly lossPerIncident: null | {
                        readonly mean: ConfidenceInterval;
                        readonly p5: ConfidenceInterval;
                        readonly p50: ConfidenceInterval;
                        readonly p95: ConfidenceInterval;
                        readonly p99: ConfidenceInterval;
                        readonly count: number;
                        readonly max: null | number;
                      };
                      readonly causes: {
                        readonly storage?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly corruption?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly alone?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly everything?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly interruption?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly isolation?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly takeover?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                      };
                      readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                      readonly decidedBy?:
                        | undefined
                        | { readonly cause: string; readonly subject?: undefined | string };
                    };
                readonly node?:
                  | undefined
                  | {
                      readonly objective: number;
                      readonly inModel: boolean;
                      readonly violationsPerYear: ConfidenceInterval;
                      readonly yearWithout: ConfidenceInterval;
                      readonly kept: ConfidenceInterval;
                      readonly verdict: string;
                      readonly lossPerIncident: null | {
                        readonly mean: ConfidenceInterval;
                        readonly p5: ConfidenceInterval;
                        readonly p50: ConfidenceInterval;
                        readonly p95: ConfidenceInterval;
                        readonly p99: ConfidenceInterval;
                        readonly count: number;
                        readonly max: null | number;
                      };
                      readonly causes: {
                        readonly storage?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly corruption?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly alone?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly everything?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly interruption?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly isolation?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly takeover?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                      };
                      readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                      readonly decidedBy?:
                        | undefined
                        | { readonly cause: string; readonly subject?: undefined | string };
                    };
                readonly region?:
                  | undefined
                  | {
                      readonly objective: number;
                      readonly inModel: boolean;
                      readonly violationsPerYear: ConfidenceInterval;
                      readonly yearWithout: ConfidenceInterval;
                      readonly kept: ConfidenceInterval;
                      readonly verdict: string;
                      readonly lossPerIncident: null | {
                        readonly mean: ConfidenceInterval;
                        readonly p5: ConfidenceInterval;
                        readonly p50: ConfidenceInterval;
                        readonly p95: ConfidenceInterval;
                        readonly p99: ConfidenceInterval;
                        readonly count: number;
                        readonly max: null | number;
                      };
                      readonly causes: {
                        readonly storage?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly corruption?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly alone?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly everything?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly interruption?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly isolation?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly takeover?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                      };
                      readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                      readonly decidedBy?:
                        | undefined
                        | { readonly cause: string; readonly subject?: undefined | string };
                    };
                readonly default?:
                  | undefined
                  | {
                      readonly objective: number;
                      readonly inModel: boolean;
                      readonly violationsPerYear: ConfidenceInterval;
                      readonly yearWithout: ConfidenceInterval;
                      readonly kept: ConfidenceInterval;
                      readonly verdict: string;
                      readonly lossPerIncident: null | {
                        readonly mean: ConfidenceInterval;
                        readonly p5: ConfidenceInterval;
                        readonly p50: ConfidenceInterval;
                        readonly p95: ConfidenceInterval;
                        readonly p99: ConfidenceInterval;
                        readonly count: number;
                        readonly max: null | number;
                      };
                      readonly causes: {
                        readonly storage?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly corruption?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly alone?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly everything?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly interruption?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly isolation?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly takeover?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                      };
                      readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                      readonly decidedBy?:
                        | undefined
                        | { readonly cause: string; readonly subject?: undefined | string };
                    };
                readonly network?:
                  | undefined
                  | {
                      readonly objective: number;
                      readonly inModel: boolean;
                      readonly violationsPerYear: ConfidenceInterval;
                      readonly yearWithout: ConfidenceInterval;
                      readonly kept: ConfidenceInterval;
                      readonly verdict: string;
                      readonly lossPerIncident: null | {
                        readonly mean: ConfidenceInterval;
                        readonly p5: ConfidenceInterval;
                        readonly p50: ConfidenceInterval;
                        readonly p95: ConfidenceInterval;
                        readonly p99: ConfidenceInterval;
                        readonly count: number;
                        readonly max: null | number;
                      };
                      readonly causes: {
                        readonly storage?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly corruption?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly alone?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly everything?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly interruption?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly isolation?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                        readonly takeover?:
                          | undefined
                          | {
                              readonly from: string;
                              readonly perYear: ConfidenceInterval;
                              readonly longest: null | number;
                              readonly longestByItself?: undefined | number;
                            };
                      };
                      readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                      readonly decidedBy?:
                        | undefined
                        | { readonly cause: string; readonly subject?: undefined | string };
                    };
              };
          readonly outOfScope?: undefined | readonly string[];
        };
        readonly promise: { readonly rto95: null | number; readonly rto99: null | number };
        readonly objectives: readonly {
          readonly name: string;
          readonly asked: string;
          readonly got: string;
          readonly verdict: string;
          readonly limit?: undefined | string;
          readonly share?: undefined | string;
          readonly lostPlace?: undefined | string;
        }[];
        readonly warnings: readonly {
          readonly code: string;
          readonly text: string;
          readonly parts?:
            | undefined
            | readonly (
                | string
                | {
                    readonly kind: string;
                    readonly name: string;
                    readonly value?: undefined | string;
                    readonly verb?: undefined | string;
                  }
                | {
                    readonly kind: string;
                    readonly role: string;
                    readonly header: string;
                    readonly unit?: undefined | string;
                  }
                | { readonly kind: string; readonly text: string; readonly otherwise: string }
                | {
                    readonly kind: string;
                    readonly parts: readonly (
                      | string
                      | {
                          readonly kind: string;
                          readonly name: string;
                          readonly value?: undefined | string;
                          readonly verb?: undefined | string;
                        }
                      | {
                          readonly kind: string;
                          readonly role: string;
                          readonly header: string;
                          readonly unit?: undefined | string;
                        }
                      | { readonly kind: string; readonly text: string; readonly otherwise: string }
                    )[];
                  }
              )[];
          readonly field?: undefined | string;
        }[];
        readonly splitBrain: {
          readonly incidentsPerYear: ConfidenceInterval;
          readonly secondsPerYear: ConfidenceInterval;
        };
        readonly figures: { readonly [key: string]: ConfidenceInterval };
        readonly notes: readonly string[];
        readonly assumptions: readonly {
          readonly what: string;
          readonly value: string;
          readonly grade: string;
          readonly source: string;
          readonly kind?: undefined | string;
          readonly derived?: undefined | boolean;
        }[];
        readonly settingChanges: readonly {
          readonly name: string;
          readonly given: number;
          readonly used: number;
          readonly unit: string;
          readonly why: string;
          readonly source: string;
        }[];
        readonly notModelled: readonly string[];
        readonly yearlyDowntime: null | {
          readonly without: ConfidenceInterval;
          readonly within: readonly {
            readonly availability: number;
            readonly seconds: number;
            readonly probability: ConfidenceInterval;
          }[];
          readonly quantiles: null | {
            readonly p50: ConfidenceInterval;
            readonly p95: ConfidenceInterval;
            readonly p99: ConfidenceInterval;
          };
        };
        readonly insight: null | {
          readonly sensitivity: readonly { readonly parameter: string; readonly elasticity: number }[];
          readonly importance: readonly {
            readonly component: string;
            readonly fault: null | string;
            readonly count: number;
            readonly failed: number;
            readonly birnbaum: number;
          }[];
          readonly cutSets: readonly { readonly faults: readonly string[]; readonly outage: string }[];
        };
        readonly layout: null | {
          readonly nodes: number;
          readonly places: readonly {
            readonly name: string;
            readonly kind: string;
            readonly first: number;
            readonly last: number;
            readonly within: null | string;
          }[];
          readonly links: readonly { readonly from: string; readonly to: string; readonly lines: number }[];
        };
        readonly siteFailover: null | readonly { readonly step: string; readonly done: DurationQuantiles }[];
        readonly checkpoints: null | {
          readonly asked: null | { readonly every: number; readonly kept: number };
          readonly best: { readonly every: number; readonly kept: number };
          readonly curve: readonly { readonly every: number; readonly kept: number }[];
        };
        readonly inputUncertainty: null | { readonly low: number; readonly high: number };
        readonly defaultsThatMatter: readonly {
          readonly what: string;
          readonly value: string;
          readonly worst: string;
          readonly factor: number;
        }[];
        readonly cost: {
          readonly infrastructure: number;
          readonly outage: null | ConfidenceInterval;
          readonly credits: null | ConfidenceInterval;
          readonly total: null | ConfidenceInterval;
          readonly total95: null | ConfidenceInterval;
          readonly shortfall95: null | ConfidenceInterval;
          readonly perMinuteDown: null | number;
          readonly laterPerMinute: readonly { readonly after: number; readonly costs: number }[];
          readonly currency: string;
          readonly lines: readonly {
            readonly what: string;
            readonly perYear: number;
            readonly source: string;
            readonly grade: string;
          }[];
          readonly staff?: undefined | number;
          readonly dataLoss?: undefined | number;
          readonly siteLoss?: undefined | number;
          readonly yearsBetweenSiteLosses?: undefined | number;
        };
        readonly assessment: {
          readonly scope: string;
          readonly environment: string;
          readonly downtimePerYear: {
            readonly cluster: number;
            readonly infrastructure: number;
            readonly production: number;
          };
          readonly intervals: {
            readonly cluster: { readonly low: number; readonly high: number };
            readonly infrastructure: { readonly low: number; readonly high: number };
            readonly production: { readonly low: number; readonly high: number };
          };
          readonly causes: readonly {
            readonly cause: string;
            readonly scope: string;
            readonly downtimePerYear: number;
          }[];
          readonly annualCost: number;
          readonly infrastructureCost: number;
          readonly currency: string;
          readonly targets: readonly {
            readonly name: string;
            readonly asked: string;
            readonly got: string;
            readonly verdict: string;
            readonly verdicts: {
              readonly cluster: string;
              readonly infrastructure: string;
              readonly production: string;
            };
            readonly limit?: undefined | string;
            readonly share?: undefined | string;
            readonly lostPlace?: undefined | string;
            readonly service?: undefined | string;
            readonly clusterOnlyIn?: undefined | readonly string[];
          }[];
        };
        readonly availability: ConfidenceInterval;
        readonly degraded: ConfidenceInterval;
        readonly downtimeByOrigin: { readonly [key: string]: ConfidenceInterval };
        readonly downtimeByPhase: { readonly [key: string]: ConfidenceInterval };
        readonly downtimePerMonth: ConfidenceInterval;
        readonly downtimePerYear: ConfidenceInterval;
        readonly longestInTenYears: null | ConfidenceInterval;
        readonly mission: null | {
          readonly horizon: number;
          readonly downtime: ConfidenceInterval;
          readonly outages: ConfidenceInterval;
          readonly unreliability: ConfidenceInterval;
        };
        readonly mttf: null | ConfidenceInterval;
        readonly nines: ConfidenceInterval;
        readonly outageDuration: null | DurationQuantiles;
        readonly outagesPerYear: ConfidenceInterval;
        readonly perService: {
          readonly services: number;
          readonly needed: number;
          readonly unavailability: ConfidenceInterval;
          readonly downtimePerYear: ConfidenceInterval;
          readonly outagesPerYear: ConfidenceInterval;
        };
        readonly planned: ConfidenceInterval;
        readonly served: ConfidenceInterval;
        readonly timeToDetect: null | DurationQuantiles;
        readonly timeToRecover: null | DurationQuantiles;
        readonly unavailability: ConfidenceInterval;
        readonly unplanned: ConfidenceInterval;
        readonly solver?: undefined | string;
        readonly isClosedForm?: undefined | boolean;
        readonly approximation?: undefined | { readonly distributions: number; readonly areExponential: boolean };
        readonly failureTable?:
          | undefined
          | readonly {
              readonly cause: string;
              readonly class: string;
              readonly perYear: null | number;
              readonly share: number;
              readonly recoveryTime: null | number;
              readonly dataLoss: null | number;
              readonly verdict: null | string;
              readonly subject?: undefined | string;
              readonly unknown?: undefined | readonly string[];
              readonly rto?: undefined | { readonly target: number; readonly verdict: string };
              readonly rpo?: undefined | { readonly target: number; readonly verdict: string };
              readonly wouldMiss?: undefined | readonly string[];
            }[];
        readonly serverFailure?:
          | undefined
          | {
              readonly recoveryTime: null | number;
              readonly share?: undefined | number;
              readonly shareOfYears?: undefined | number;
            };
        readonly dataThreats?:
          | undefined
          | {
              readonly retention: number;
              readonly immutableRetention: null | number;
              readonly ransomware?:
                | undefined
                | {
                    readonly incidentsPerYear: number;
                    readonly noCleanCopy: {
                      readonly perIncident: number;
                      readonly retentionTooShort: number;
                      readonly inPeriod: number;
                      readonly period: number;
                    };
                    readonly recoveryPoint: null | { readonly mean: number; readonly p95: number };
                    readonly meanDowntime: number;
                    readonly expectedLoss: {
                      readonly downtime: null | number;
                      readonly lostWrites: null | number;
                      readonly allData: null | number;
                      readonly total: null | number;
                    };
                  };
              readonly silentCorruption?:
                | undefined
                | {
                    readonly incidentsPerYear: number;
                    readonly noCleanCopy: {
                      readonly perIncident: number;
                      readonly retentionTooShort: number;
                      readonly inPeriod: number;
                      readonly period: number;
                    };
                    readonly recoveryPoint: null | { readonly mean: number; readonly p95: number };
                    readonly meanDowntime: number;
                    readonly expectedLoss: {
                      readonly downtime: null | number;
                      readonly lostWrites: null | number;
                      readonly allData: null | number;
                      readonly total: null | number;
                    };
                  };
            };
        readonly downtimeTerms?:
          | undefined
          | readonly {
              readonly cause: string;
              readonly perYear: null | number;
              readonly downtimePerYear: number;
              readonly response?: undefined | string;
            }[];
        readonly serverSteps?:
          | undefined
          | {
              readonly steps: readonly { readonly name: string; readonly seconds: number }[];
              readonly success: number;
              readonly operator?: undefined | number;
              readonly repair?: undefined | number;
            };
        readonly defaultCounts?: undefined | { readonly quantities: number; readonly estimates: number };
        readonly disasterRecovery?:
          | undefined
          | {
              readonly lostPlace: string;
              readonly strategy: string;
              readonly place: null | string;
              readonly isAutomatic: boolean;
              readonly share: number;
              readonly recoveryTime: null | number;
              readonly dataLoss: null | number;
              readonly replica?: undefined | string;
              readonly survivorsStop?: undefined | boolean;
              readonly assumesThirdSite?: undefined | boolean;
              readonly slowLink?:
                | undefined
                | {
                    readonly bitsPerSecond: number;
                    readonly averageBitsPerSecond: number;
                    readonly delay: null | number;
                  };
              readonly steps?: undefined | readonly { readonly name: string; readonly seconds: number }[];
              readonly data?:
                | undefined
                | {
                    readonly size: number;
                    readonly isSizeAssumed: boolean;
                    readonly restoreRate: number;
                    readonly isRateAssumed: boolean;
                  };
              readonly link?:
                | undefined
                | {
                    readonly averageBitsPerSecond: number;
                    readonly bitsPerSecond: number;
                    readonly firstCopyTime: number;
                  };
            };
        readonly gpuJob?:
          | undefined
          | {
              readonly gpus: number;
              readonly gpusPerServer: number;
              readonly servers: number;
              readonly spares: number;
              readonly waitingShare: number;
              readonly recommended: { readonly spares: number; readonly waitingShare: number };
              readonly usefulShare?: undefined | null | number;
              readonly costPerUsefulGpuHour?: undefined | null | number;
              readonly hasBadWeeks?: undefined | boolean;
              readonly inputs?:
                | undefined
                | {
                    readonly serverPrice: null | number;
                    readonly serverMtbf: null | number;
                    readonly repairEvery: null | number;
                    readonly repairTime: null | number;
                    readonly checkpointPause: number;
                    readonly restartTime: number;
                  };
            };
        readonly downtimeRange?: undefined | { readonly low: number; readonly high: number; readonly level: number };
        readonly whatMattersMost?:
          | undefined
          | {
              readonly metric: string;
              readonly isMet: null | boolean;
              readonly seconds: number;
              readonly what: string;
              readonly value: string;
              readonly isStated: boolean;
              readonly class?: undefined | string;
              readonly lostPlace?: undefined | string;
              readonly share?: undefined | number;
              readonly alternative?:
                | undefined
                | { readonly value: string; readonly seconds: number; readonly setWith: readonly string[] };
              readonly failure?: undefined | { readonly chance: number; readonly secondsWithout: number };
            };
        readonly forecast?:
          | undefined
          | {
              readonly downtimePerYear: { readonly mean: number; readonly low: number; readonly high: number };
              readonly availability: { readonly mean: number; readonly low: number; readonly high: number };
              readonly environment: string;
              readonly isModeled: boolean;
              readonly covers: string;
              readonly perService: {
                readonly downtimePerYear: { readonly mean: number; readonly low: number; readonly high: number };
                readonly availability: { readonly mean: number; readonly low: number; readonly high: number };
              };
              readonly clusterDowntimePerYear: number;
              readonly causes: readonly {
                readonly cause: string;
                readonly downtimePerYear: number;
                readonly share: number;
              }[];
              readonly atRisk: readonly {
                readonly name: string;
                readonly asked: string;
                readonly expected: string;
                readonly service?: undefined | string;
              }[];
              readonly assumptions: readonly {
                readonly what: string;
                readonly value: string;
                readonly grade: string;
                readonly source: string;
                readonly kind?: undefined | string;
                readonly derived?: undefined | boolean;
              }[];
            };
        readonly storageGroups?:
          | undefined
          | {
              readonly count: number;
              readonly horizon: number;
              readonly each: {
                readonly missionDataLoss: null | ConfidenceInterval;
                readonly timeToDataLoss: null | ConfidenceInterval;
              };
            };
        readonly slo?:
          | undefined
          | {
              readonly missProbability: null | number;
              readonly promisable: number;
              readonly meanDowntime: number;
              readonly burn: readonly {
                readonly cause: string;
                readonly downtime: number;
                readonly share: number;
                readonly shareOfBudget: null | number;
              }[];
              readonly intervals: {
                readonly missProbability: null | ConfidenceInterval;
                readonly promisable: ConfidenceInterval;
                readonly longOutageProbability?: undefined | ConfidenceInterval;
              };
              readonly method: string;
              readonly simulatedWindows: number;
              readonly target: null | number;
              readonly window: number;
              readonly errorBudget: null | number;
              readonly longOutageProbability?: undefined | number;
              readonly longerThan?: undefined | number;
              readonly inProduction?:
                | undefined
                | {
                    readonly missProbability: null | number;
                    readonly promisable: number;
                    readonly meanDowntime: number;
                    readonly burn: readonly {
                      readonly cause: string;
                      readonly downtime: number;
                      readonly share: number;
                      readonly shareOfBudget: null | number;
                    }[];
                    readonly intervals: {
                      readonly missProbability: null | ConfidenceInterval;
                      readonly promisable: ConfidenceInterval;
                      readonly longOutageProbability?: undefined | ConfidenceInterval;
                    };
                    readonly method: string;
                    readonly simulatedWindows: number;
                    readonly environment: string;
                    readonly longOutageProbability?: undefined | number;
                  };
            };
        readonly history?:
          | undefined
          | {
              readonly files: readonly { readonly file: string; readonly understood: string }[];
              readonly period: { readonly since: string; readonly until: string; readonly seconds: number };
              readonly of: string;
              readonly model: {
                readonly isBound: boolean;
                readonly downtimePerYear: number;
                readonly outagesPerYear: number;
                readonly low: number;
                readonly high: number;
              };
              readonly had: {
                readonly outages: number;
                readonly downtime: number;
                readonly downtimePerYear: number;
                readonly chance: number;
                readonly verdict: string;
                readonly outagesPerYear: number;
              };
              readonly leftOut: readonly {
                readonly outages: number;
                readonly downtime: number;
                readonly cause: string;
                readonly downtimePerYear: number;
                readonly section: string;
              }[];
              readonly rest: null | {
                readonly downtimePerYear: number;
                readonly chance: number;
                readonly verdict: string;
              };
              readonly notes: readonly string[];
              readonly unknown?: undefined | number;
              readonly timeZone?: undefined | string;
              readonly serviceHours?:
                | undefined
                | { readonly hours: string; readonly days: number; readonly seconds: number };
              readonly forecast?:
                | undefined
                | {
                    readonly seconds: number;
                    readonly level: number;
                    readonly downtime: { readonly median: number; readonly low: number; readonly high: number };
                    readonly availability: { readonly median: number; readonly low: number; readonly high: number };
                    readonly fittedDowntime: number;
                    readonly notes: readonly string[];
                  };
              readonly production?:
                | undefined
                | {
                    readonly environment: string;
                    readonly downtimePerYear: { readonly mean: number; readonly low: number; readonly high: number };
                  };
              readonly updatedEnvironment?:
                | undefined
                | {
                    readonly environment: string;
                    readonly outageRate: number;
                    readonly outageDuration: number;
                    readonly recordWeight: number;
                    readonly downtimePerYear: number;
                    readonly scenario: string;
                  };
            };
      }
    | {
        readonly formatVersion: string;
        readonly scenario: string;
        readonly understood: string;
        readonly nodes: number;
        readonly seed: string;
        readonly method: string;
        readonly replications: number;
        readonly simulatedYears: number;
        readonly availability: ConfidenceInterval;
        readonly nines: ConfidenceInterval;
        readonly unavailability: ConfidenceInterval;
        readonly downtimePerYear: ConfidenceInterval;
        readonly downtimePerMonth: ConfidenceInterval;
        readonly outagesPerYear: ConfidenceInterval;
        readonly meanOutage: null | ConfidenceInterval;
        readonly degraded: ConfidenceInterval;
        readonly outageDuration: null | DurationQuantiles;
        readonly yearlyDowntime: null | {
          readonly without: ConfidenceInterval;
          readonly within: readonly {
            readonly availability: number;
            readonly seconds: number;
            readonly probability: ConfidenceInterval;
          }[];
          readonly quantiles: null | {
            readonly p50: ConfidenceInterval;
            readonly p95: ConfidenceInterval;
            readonly p99: ConfidenceInterval;
          };
        };
        readonly rto: null | {
          readonly objective: null | number;
          readonly from: string;
          readonly at: null | string;
          readonly violationsPerYear: ConfidenceInterval;
          readonly yearWithout: ConfidenceInterval;
          readonly withinShare: null | ConfidenceInterval;
          readonly kept: ConfidenceInterval;
          readonly verdict: string;
          readonly least?: undefined | string;
          readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
          readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
          readonly lacks?: undefined | string;
          readonly byClass?:
            | undefined
            | {
                readonly storage?:
                  | undefined
                  | {
                      readonly objective: number;
                      readonly inModel: boolean;
                      readonly violationsPerYear: ConfidenceInterval;
                      readonly yearWithout: ConfidenceInterval;
                      readonly kept: ConfidenceInterval;
                      readonly verdict: string;
                      readonly withinShare: null | ConfidenceInterval;
                      readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                      readonly decidedBy?:
                        | undefined
                        | { readonly cause: string; readonly subject?: undefined | string };
                    };
                readonly zone?:
                  | undefined
                  | {
                      readonly objective: number;
                      readonly inModel: boolean;
                      readonly violationsPerYear: ConfidenceInterval;
                      readonly yearWithout: ConfidenceInterval;
                      readonly kept: ConfidenceInterval;
                      readonly verdict: string;
                      readonly withinShare: null | ConfidenceInterval;
                      readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                      readonly decidedBy?:
                        | undefined
                        | { readonly cause: string; readonly subject?: undefined | string };
                    };
                readonly application?:
                  | undefined
                  | {
                      readonly objective: number;
                      readonly inModel: boolean;
                      readonly violationsPerYear: ConfidenceInterval;
                      readonly yearWithout: ConfidenceInterval;
                      readonly kept: ConfidenceInterval;
                      readonly verdict: string;
                      readonly withinShare: null | ConfidenceInterval;
                      readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                      readonly decidedBy?:
                        | undefined
                        | { readonly cause: string; readonly subject?: undefined | string };
                    };
                readonly corruption?:
                  | undefined
                  | {
                      readonly objective: number;
                      readonly inModel: boolean;
                      readonly violationsPerYear: ConfidenceInterval;
                      readonly yearWithout: ConfidenceInterval;
                      readonly kept: ConfidenceInterval;
                      readonly verdict: string;
                      readonly withinShare: null | ConfidenceInterval;
                      readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                      readonly decidedBy?:
                        | undefined
                        | { readonly cause: string; readonly subject?: undefined | string };
                    };
                readonly node?:
                  | undefined
                  | {
                      readonly objective: number;
                      readonly inModel: boolean;
                      readonly violationsPerYear: ConfidenceInterval;
                      readonly yearWithout: ConfidenceInterval;
                      readonly kept: ConfidenceInterval;
                      readonly verdict: string;
                      readonly withinShare: null | ConfidenceInterval;
                      readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                      readonly decidedBy?:
                        | undefined
                        | { readonly cause: string; readonly subject?: undefined | string };
                    };
                readonly region?:
                  | undefined
                  | {
                      readonly objective: number;
                      readonly inModel: boolean;
                      readonly violationsPerYear: ConfidenceInterval;
                      readonly yearWithout: ConfidenceInterval;
                      readonly kept: ConfidenceInterval;
                      readonly verdict: string;
                      readonly withinShare: null | ConfidenceInterval;
                      readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                      readonly decidedBy?:
                        | undefined
                        | { readonly cause: string; readonly subject?: undefined | string };
                    };
                readonly default?:
                  | undefined
                  | {
                      readonly objective: number;
                      readonly inModel: boolean;
                      readonly violationsPerYear: ConfidenceInterval;
                      readonly yearWithout: ConfidenceInterval;
                      readonly kept: ConfidenceInterval;
                      readonly verdict: string;
                      readonly withinShare: null | ConfidenceInterval;
                      readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                      readonly decidedBy?:
                        | undefined
                        | { readonly cause: string; readonly subject?: undefined | string };
                    };
                readonly network?:
                  | undefined
                  | {
                      readonly objective: number;
                      readonly inModel: boolean;
                      readonly violationsPerYear: ConfidenceInterval;
                      readonly yearWithout: ConfidenceInterval;
                      readonly kept: ConfidenceInterval;
                      readonly verdict: string;
                      readonly withinShare: null | ConfidenceInterval;
                      readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                      readonly decidedBy?:
                        | undefined
                        | { readonly cause: string; readonly subject?: undefined | string };
                    };
              };
          readonly outOfScope?: undefined | readonly string[];
        };
        readonly objectives: readonly {
          readonly name: string;
          readonly asked: string;
          readonly got: string;
          readonly verdict: string;
          readonly limit?: undefined | string;
          readonly share?: undefined | string;
          readonly lostPlace?: undefined | string;
          readonly service?: undefined | string;
        }[];
        readonly ceiling: null | number;
        readonly singlePoints: readonly (
          | { readonly service: string; readonly faults: readonly string[] }
          | { readonly site: string; readonly services: readonly string[] }
        )[];
        readonly seen: readonly string[];
        readonly services: {
          readonly [key: string]: {
            readonly availability: ConfidenceInterval;
            readonly unavailability: ConfidenceInterval;
            readonly downtimePerYear: ConfidenceInterval;
            readonly outagesPerYear: ConfidenceInterval;
            readonly kind: string;
            readonly understood: string;
            readonly nodes: number;
            readonly dependsOn: readonly {
              readonly of: readonly string[];
              readonly need: number;
              readonly hard: boolean;
              readonly failover?: undefined | number;
              readonly failoverSuccess?: undefined | number;
              readonly recoveryTime?: undefined | number;
            }[];
            readonly method: null | string;
            readonly own: null | {
              readonly availability: ConfidenceInterval;
              readonly unavailability: ConfidenceInterval;
              readonly downtimePerYear: ConfidenceInterval;
              readonly outagesPerYear: ConfidenceInterval;
            };
            readonly ceiling: null | number;
            readonly wouldSave: number;
            readonly pool?: undefined | string;
            readonly managed?:
              | undefined
              | {
                  readonly name: string;
                  readonly title: string;
                  readonly scope: string;
                  readonly sites: readonly string[];
                  readonly basis: string;
                  readonly sla: null | number;
                  readonly slaSource: null | string;
                  readonly failoverTime: null | number;
                  readonly instances: number;
                  readonly size: null | string;
                };
            readonly count?: undefined | number;
            readonly dataThreats?:
              | undefined
              | {
                  readonly retention: number;
                  readonly immutableRetention: null | number;
                  readonly ransomware?:
                    | undefined
                    | {
                        readonly incidentsPerYear: number;
                        readonly noCleanCopy: {
                          readonly perIncident: number;
                          readonly retentionTooShort: number;
                          readonly inPeriod: number;
                          readonly period: number;
                        };
                        readonly recoveryPoint: null | { readonly mean: number; readonly p95: number };
                        readonly meanDowntime: number;
                        readonly expectedLoss: {
                          readonly downtime: null | number;
                          readonly lostWrites: null | number;
                          readonly allData: null | number;
                          readonly total: null | number;
                        };
                      };
                  readonly silentCorruption?:
                    | undefined
                    | {
                        readonly incidentsPerYear: number;
                        readonly noCleanCopy: {
                          readonly perIncident: number;
                          readonly retentionTooShort: number;
                          readonly inPeriod: number;
                          readonly period: number;
                        };
                        readonly recoveryPoint: null | { readonly mean: number; readonly p95: number };
                        readonly meanDowntime: number;
                        readonly expectedLoss: {
                          readonly downtime: null | number;
                          readonly lostWrites: null | number;
                          readonly allData: null | number;
                          readonly total: null | number;
                        };
                      };
                };
            readonly failureTable?:
              | undefined
              | readonly {
                  readonly cause: string;
                  readonly class: string;
                  readonly perYear: null | number;
                  readonly share: number;
                  readonly recoveryTime: null | number;
                  readonly dataLoss: null | number;
                  readonly verdict: null | string;
                  readonly subject?: undefined | string;
                  readonly unknown?: undefined | readonly string[];
                  readonly rto?: undefined | { readonly target: number; readonly verdict: string };
                  readonly rpo?: undefined | { readonly target: number; readonly verdict: string };
                  readonly wouldMiss?: undefined | readonly string[];
                }[];
            readonly rto?:
              | undefined
              | {
                  readonly objective: null | number;
                  readonly from: string;
                  readonly at: null | string;
                  readonly violationsPerYear: ConfidenceInterval;
                  readonly yearWithout: ConfidenceInterval;
                  readonly withinShare: null | ConfidenceInterval;
                  readonly kept: ConfidenceInterval;
                  readonly verdict: string;
                  readonly least?: undefined | string;
                  readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                  readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
                  readonly lacks?: undefined | string;
                  readonly byClass?:
                    | undefined
                    | {
                        readonly storage?:
                          | undefined
                          | {
                              readonly objective: number;
                              readonly inModel: boolean;
                              readonly violationsPerYear: ConfidenceInterval;
                              readonly yearWithout: ConfidenceInterval;
                              readonly kept: ConfidenceInterval;
                              readonly verdict: string;
                              readonly withinShare: null | ConfidenceInterval;
                              readonly fewObservations?:
                                | undefined
                                | { readonly count: number; readonly needed: null | number };
                              readonly decidedBy?:
                                | undefined
                                | { readonly cause: string; readonly subject?: undefined | string };
                            };
                        readonly zone?:
                          | undefined
                          | {
                              readonly objective: number;
                              readonly inModel: boolean;
                              readonly violationsPerYear: ConfidenceInterval;
                              readonly yearWithout: ConfidenceInterval;
                              readonly kept: ConfidenceInterval;
                              readonly verdict: string;
                              readonly withinShare: null | ConfidenceInterval;
                              readonly fewObservations?:
                                | undefined
                                | { readonly count: number; readonly needed: null | number };
                              readonly decidedBy?:
                                | undefined
                                | { readonly cause: string; readonly subject?: undefined | string };
                            };
                        readonly application?:
                          | undefined
                          | {
                              readonly objective: number;
                              readonly inModel: boolean;
                              readonly violationsPerYear: ConfidenceInterval;
                              readonly yearWithout: ConfidenceInterval;
                              readonly kept: ConfidenceInterval;
                              readonly verdict: string;
                              readonly withinShare: null | ConfidenceInterval;
                              readonly fewObservations?:
                                | undefined
                                | { readonly count: number; readonly needed: null | number };
                              readonly decidedBy?:
                                | undefined
                                | { readonly cause: string; readonly subject?: undefined | string };
                            };
                        readonly corruption?:
                          | undefined
                          | {
                              readonly objective: number;
                              readonly inModel: boolean;
                              readonly violationsPerYear: ConfidenceInterval;
                              readonly yearWithout: ConfidenceInterval;
                              readonly kept: ConfidenceInterval;
                              readonly verdict: string;
                              readonly withinShare: null | ConfidenceInterval;
                              readonly fewObservations?:
                                | undefined
                                | { readonly count: number; readonly needed: null | number };
                              readonly decidedBy?:
                                | undefined
                                | { readonly cause: string; readonly subject?: undefined | string };
                            };
                        readonly node?:
                          | undefined
                          | {
                              readonly objective: number;
                              readonly inModel: boolean;
                              readonly violationsPerYear: ConfidenceInterval;
                              readonly yearWithout: ConfidenceInterval;
                              readonly kept: ConfidenceInterval;
                              readonly verdict: string;
                              readonly withinShare: null | ConfidenceInterval;
                              readonly fewObservations?:
                                | undefined
                                | { readonly count: number; readonly needed: null | number };
                              readonly decidedBy?:
                                | undefined
                                | { readonly cause: string; readonly subject?: undefined | string };
                            };
                        readonly region?:
                          | undefined
                          | {
                              readonly objective: number;
                              readonly inModel: boolean;
                              readonly violationsPerYear: ConfidenceInterval;
                              readonly yearWithout: ConfidenceInterval;
                              readonly kept: ConfidenceInterval;
                              readonly verdict: string;
                              readonly withinShare: null | ConfidenceInterval;
                              readonly fewObservations?:
                                | undefined
                                | { readonly count: number; readonly needed: null | number };
                              readonly decidedBy?:
                                | undefined
                                | { readonly cause: string; readonly subject?: undefined | string };
                            };
                        readonly default?:
                          | undefined
                          | {
                              readonly objective: number;
                              readonly inModel: boolean;
                              readonly violationsPerYear: ConfidenceInterval;
                              readonly yearWithout: ConfidenceInterval;
                              readonly kept: ConfidenceInterval;
                              readonly verdict: string;
                              readonly withinShare: null | ConfidenceInterval;
                              readonly fewObservations?:
                                | undefined
                                | { readonly count: number; readonly needed: null | number };
                              readonly decidedBy?:
                                | undefined
                                | { readonly cause: string; readonly subject?: undefined | string };
                            };
                        readonly network?:
                          | undefined
                          | {
                              readonly objective: number;
                              readonly inModel: boolean;
                              readonly violationsPerYear: ConfidenceInterval;
                              readonly yearWithout: ConfidenceInterval;
                              readonly kept: ConfidenceInterval;
                              readonly verdict: string;
                              readonly withinShare: null | ConfidenceInterval;
                              readonly fewObservations?:
                                | undefined
                                | { readonly count: number; readonly needed: null | number };
                              readonly decidedBy?:
                                | undefined
                                | { readonly cause: string; readonly subject?: undefined | string };
                            };
                      };
                  readonly outOfScope?: undefined | readonly string[];
                };
            readonly rpo?:
              | undefined
              | {
                  readonly lossPerIncident: null | {
                    readonly mean: ConfidenceInterval;
                    readonly p5: ConfidenceInterval;
                    readonly p50: ConfidenceInterval;
                    readonly p95: ConfidenceInterval;
                    readonly p99: ConfidenceInterval;
                    readonly count: number;
                    readonly max: null | number;
                  };
                  readonly causes: {
                    readonly storage?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly corruption?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly alone?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly everything?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly interruption?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly isolation?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                    readonly takeover?:
                      | undefined
                      | {
                          readonly from: string;
                          readonly perYear: ConfidenceInterval;
                          readonly longest: null | number;
                          readonly longestByItself?: undefined | number;
                        };
                  };
                  readonly objective: null | number;
                  readonly violationsPerYear: ConfidenceInterval;
                  readonly yearWithout: ConfidenceInterval;
                  readonly kept: ConfidenceInterval;
                  readonly verdict: string;
                  readonly least?: undefined | string;
                  readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                  readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
                  readonly byClass?:
                    | undefined
                    | {
                        readonly storage?:
                          | undefined
                          | {
                              readonly objective: number;
                              readonly inModel: boolean;
                              readonly violationsPerYear: ConfidenceInterval;
                              readonly yearWithout: ConfidenceInterval;
                              readonly kept: ConfidenceInterval;
                              readonly verdict: string;
                              readonly lossPerIncident: null | {
                                readonly mean: ConfidenceInterval;
                                readonly p5: ConfidenceInterval;
                                readonly p50: ConfidenceInterval;
                                readonly p95: ConfidenceInterval;
                                readonly p99: ConfidenceInterval;
                                readonly count: number;
                                readonly max: null | number;
                              };
                              readonly causes: {
                                readonly storage?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly corruption?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly alone?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly everything?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly interruption?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly isolation?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly takeover?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                              };
                              readonly fewObservations?:
                                | undefined
                                | { readonly count: number; readonly needed: null | number };
                              readonly decidedBy?:
                                | undefined
                                | { readonly cause: string; readonly subject?: undefined | string };
                            };
                        readonly zone?:
                          | undefined
                          | {
                              readonly objective: number;
                              readonly inModel: boolean;
                              readonly violationsPerYear: ConfidenceInterval;
                              readonly yearWithout: ConfidenceInterval;
                              readonly kept: ConfidenceInterval;
                              readonly verdict: string;
                              readonly lossPerIncident: null | {
                                readonly mean: ConfidenceInterval;
                                readonly p5: ConfidenceInterval;
                                readonly p50: ConfidenceInterval;
                                readonly p95: ConfidenceInterval;
                                readonly p99: ConfidenceInterval;
                                readonly count: number;
                                readonly max: null | number;
                              };
                              readonly causes: {
                                readonly storage?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly corruption?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly alone?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly everything?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly interruption?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly isolation?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly takeover?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                              };
                              readonly fewObservations?:
                                | undefined
                                | { readonly count: number; readonly needed: null | number };
                              readonly decidedBy?:
                                | undefined
                                | { readonly cause: string; readonly subject?: undefined | string };
                            };
                        readonly application?:
                          | undefined
                          | {
                              readonly objective: number;
                              readonly inModel: boolean;
                              readonly violationsPerYear: ConfidenceInterval;
                              readonly yearWithout: ConfidenceInterval;
                              readonly kept: ConfidenceInterval;
                              readonly verdict: string;
                              readonly lossPerIncident: null | {
                                readonly mean: ConfidenceInterval;
                                readonly p5: ConfidenceInterval;
                                readonly p50: ConfidenceInterval;
                                readonly p95: ConfidenceInterval;
                                readonly p99: ConfidenceInterval;
                                readonly count: number;
                                readonly max: null | number;
                              };
                              readonly causes: {
                                readonly storage?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly corruption?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly alone?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly everything?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly interruption?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly isolation?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly takeover?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                              };
                              readonly fewObservations?:
                                | undefined
                                | { readonly count: number; readonly needed: null | number };
                              readonly decidedBy?:
                                | undefined
                                | { readonly cause: string; readonly subject?: undefined | string };
                            };
                        readonly corruption?:
                          | undefined
                          | {
                              readonly objective: number;
                              readonly inModel: boolean;
                              readonly violationsPerYear: ConfidenceInterval;
                              readonly yearWithout: ConfidenceInterval;
                              readonly kept: ConfidenceInterval;
                              readonly verdict: string;
                              readonly lossPerIncident: null | {
                                readonly mean: ConfidenceInterval;
                                readonly p5: ConfidenceInterval;
                                readonly p50: ConfidenceInterval;
                                readonly p95: ConfidenceInterval;
                                readonly p99: ConfidenceInterval;
                                readonly count: number;
                                readonly max: null | number;
                              };
                              readonly causes: {
                                readonly storage?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly corruption?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly alone?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly everything?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly interruption?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly isolation?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly takeover?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                              };
                              readonly fewObservations?:
                                | undefined
                                | { readonly count: number; readonly needed: null | number };
                              readonly decidedBy?:
                                | undefined
                                | { readonly cause: string; readonly subject?: undefined | string };
                            };
                        readonly node?:
                          | undefined
                          | {
                              readonly objective: number;
                              readonly inModel: boolean;
                              readonly violationsPerYear: ConfidenceInterval;
                              readonly yearWithout: ConfidenceInterval;
                              readonly kept: ConfidenceInterval;
                              readonly verdict: string;
                              readonly lossPerIncident: null | {
                                readonly mean: ConfidenceInterval;
                                readonly p5: ConfidenceInterval;
                                readonly p50: ConfidenceInterval;
                                readonly p95: ConfidenceInterval;
                                readonly p99: ConfidenceInterval;
                                readonly count: number;
                                readonly max: null | number;
                              };
                              readonly causes: {
                                readonly storage?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly corruption?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly alone?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly everything?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly interruption?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly isolation?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly takeover?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                              };
                              readonly fewObservations?:
                                | undefined
                                | { readonly count: number; readonly needed: null | number };
                              readonly decidedBy?:
                                | undefined
                                | { readonly cause: string; readonly subject?: undefined | string };
                            };
                        readonly region?:
                          | undefined
                          | {
                              readonly objective: number;
                              readonly inModel: boolean;
                              readonly violationsPerYear: ConfidenceInterval;
                              readonly yearWithout: ConfidenceInterval;
                              readonly kept: ConfidenceInterval;
                              readonly verdict: string;
                              readonly lossPerIncident: null | {
                                readonly mean: ConfidenceInterval;
                                readonly p5: ConfidenceInterval;
                                readonly p50: ConfidenceInterval;
                                readonly p95: ConfidenceInterval;
                                readonly p99: ConfidenceInterval;
                                readonly count: number;
                                readonly max: null | number;
                              };
                              readonly causes: {
                                readonly storage?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly corruption?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly alone?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly everything?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly interruption?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly isolation?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly takeover?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                              };
                              readonly fewObservations?:
                                | undefined
                                | { readonly count: number; readonly needed: null | number };
                              readonly decidedBy?:
                                | undefined
                                | { readonly cause: string; readonly subject?: undefined | string };
                            };
                        readonly default?:
                          | undefined
                          | {
                              readonly objective: number;
                              readonly inModel: boolean;
                              readonly violationsPerYear: ConfidenceInterval;
                              readonly yearWithout: ConfidenceInterval;
                              readonly kept: ConfidenceInterval;
                              readonly verdict: string;
                              readonly lossPerIncident: null | {
                                readonly mean: ConfidenceInterval;
                                readonly p5: ConfidenceInterval;
                                readonly p50: ConfidenceInterval;
                                readonly p95: ConfidenceInterval;
                                readonly p99: ConfidenceInterval;
                                readonly count: number;
                                readonly max: null | number;
                              };
                              readonly causes: {
                                readonly storage?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly corruption?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly alone?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly everything?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly interruption?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly isolation?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly takeover?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                              };
                              readonly fewObservations?:
                                | undefined
                                | { readonly count: number; readonly needed: null | number };
                              readonly decidedBy?:
                                | undefined
                                | { readonly cause: string; readonly subject?: undefined | string };
                            };
                        readonly network?:
                          | undefined
                          | {
                              readonly objective: number;
                              readonly inModel: boolean;
                              readonly violationsPerYear: ConfidenceInterval;
                              readonly yearWithout: ConfidenceInterval;
                              readonly kept: ConfidenceInterval;
                              readonly verdict: string;
                              readonly lossPerIncident: null | {
                                readonly mean: ConfidenceInterval;
                                readonly p5: ConfidenceInterval;
                                readonly p50: ConfidenceInterval;
                                readonly p95: ConfidenceInterval;
                                readonly p99: ConfidenceInterval;
                                readonly count: number;
                                readonly max: null | number;
                              };
                              readonly causes: {
                                readonly storage?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly corruption?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly alone?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly everything?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly interruption?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly isolation?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                                readonly takeover?:
                                  | undefined
                                  | {
                                      readonly from: string;
                                      readonly perYear: ConfidenceInterval;
                                      readonly longest: null | number;
                                      readonly longestByItself?: undefined | number;
                                    };
                              };
                              readonly fewObservations?:
                                | undefined
                                | { readonly count: number; readonly needed: null | number };
                              readonly decidedBy?:
                                | undefined
                                | { readonly cause: string; readonly subject?: undefined | string };
                            };
                      };
                  readonly outOfScope?: undefined | readonly string[];
                };
            readonly cost?:
              | undefined
              | {
                  readonly infrastructure: number;
                  readonly lines: readonly {
                    readonly what: string;
                    readonly perYear: number;
                    readonly source: string;
                    readonly grade: string;
                  }[];
                  readonly outage: null | ConfidenceInterval;
                };
          };
        };
        readonly cost: {
          readonly infrastructure: number;
          readonly outage: null | ConfidenceInterval;
          readonly credits: null | ConfidenceInterval;
          readonly currency: string;
          readonly dataLoss?: undefined | number;
        };
        readonly warnings: readonly {
          readonly code: string;
          readonly text: string;
          readonly parts?:
            | undefined
            | readonly (
                | string
                | {
                    readonly kind: string;
                    readonly name: string;
                    readonly value?: undefined | string;
                    readonly verb?: undefined | string;
                  }
                | {
                    readonly kind: string;
                    readonly role: string;
                    readonly header: string;
                    readonly unit?: undefined | string;
                  }
                | { readonly kind: string; readonly text: string; readonly otherwise: string }
                | {
                    readonly kind: string;
                    readonly parts: readonly (
                      | string
                      | {
                          readonly kind: string;
                          readonly name: string;
                          readonly value?: undefined | string;
                          readonly verb?: undefined | string;
                        }
                      | {
                          readonly kind: string;
                          readonly role: string;
                          readonly header: string;
                          readonly unit?: undefined | string;
                        }
                      | { readonly kind: string; readonly text: string; readonly otherwise: string }
                    )[];
                  }
              )[];
          readonly field?: undefined | string;
        }[];
        readonly notModelled: readonly string[];
        readonly notes: readonly string[];
        readonly assumptions: readonly {
          readonly what: string;
          readonly value: string;
          readonly grade: string;
          readonly source: string;
          readonly services: readonly string[];
          readonly kind?: undefined | string;
          readonly derived?: undefined | boolean;
        }[];
        readonly assessment: {
          readonly scope: string;
          readonly environment: string;
          readonly downtimePerYear: {
            readonly cluster: number;
            readonly infrastructure: number;
            readonly production: number;
          };
          readonly intervals: {
            readonly cluster: { readonly low: number; readonly high: number };
            readonly infrastructure: { readonly low: number; readonly high: number };
            readonly production: { readonly low: number; readonly high: number };
          };
          readonly causes: readonly {
            readonly cause: string;
            readonly scope: string;
            readonly downtimePerYear: number;
          }[];
          readonly annualCost: number;
          readonly infrastructureCost: number;
          readonly currency: string;
          readonly targets: readonly {
            readonly name: string;
            readonly asked: string;
            readonly got: string;
            readonly verdict: string;
            readonly verdicts: {
              readonly cluster: string;
              readonly infrastructure: string;
              readonly production: string;
            };
            readonly limit?: undefined | string;
            readonly share?: undefined | string;
            readonly lostPlace?: undefined | string;
            readonly service?: undefined | string;
            readonly clusterOnlyIn?: undefined | readonly string[];
          }[];
        };
        readonly longestInTenYears: null | ConfidenceInterval;
        readonly mission: null | {
          readonly horizon: number;
          readonly downtime: ConfidenceInterval;
          readonly outages: ConfidenceInterval;
          readonly unreliability: ConfidenceInterval;
        };
        readonly mttf: null | ConfidenceInterval;
        readonly failureTable?:
          | undefined
          | readonly {
              readonly cause: string;
              readonly class: string;
              readonly perYear: null | number;
              readonly share: number;
              readonly recoveryTime: null | number;
              readonly dataLoss: null | number;
              readonly verdict: null | string;
              readonly subject?: undefined | string;
              readonly unknown?: undefined | readonly string[];
              readonly rto?: undefined | { readonly target: number; readonly verdict: string };
              readonly rpo?: undefined | { readonly target: number; readonly verdict: string };
              readonly wouldMiss?: undefined | readonly string[];
            }[];
        readonly unmodeled?: undefined | readonly string[];
        readonly pools?:
          | undefined
          | {
              readonly [key: string]: {
                readonly hosts: number;
                readonly utilization: { readonly cores: null | number; readonly memory: null | number };
                readonly toleratedFailures: number;
                readonly firstToWait: readonly string[];
                readonly sitesNotTolerated: readonly string[];
                readonly understood: string;
                readonly minimumHosts: number;
                readonly sites: readonly string[];
                readonly preemption: boolean;
                readonly hostFailuresPerYear: number;
                readonly meanRestart: number;
                readonly shortPerYear: number;
                readonly cost: {
                  readonly infrastructure: number;
                  readonly lines: readonly {
                    readonly what: string;
                    readonly perYear: number;
                    readonly source: string;
                    readonly grade: string;
                  }[];
                };
              };
            };
        readonly failureDomains?:
          | undefined
          | readonly {
              readonly name: string;
              readonly kind: string;
              readonly in: readonly string[];
              readonly services: readonly string[];
              readonly wouldSave: null | number;
              readonly hosts?: undefined | number;
            }[];
        readonly approximation?: undefined | { readonly distributions: number; readonly areExponential: boolean };
        readonly defaultCounts?: undefined | { readonly quantities: number; readonly estimates: number };
        readonly forecast?:
          | undefined
          | {
              readonly downtimePerYear: { readonly mean: number; readonly low: number; readonly high: number };
              readonly availability: { readonly mean: number; readonly low: number; readonly high: number };
              readonly environment: string;
              readonly isModeled: boolean;
              readonly covers: string;
              readonly perService: {
                readonly downtimePerYear: { readonly mean: number; readonly low: number; readonly high: number };
                readonly availability: { readonly mean: number; readonly low: number; readonly high: number };
              };
              readonly clusterDowntimePerYear: number;
              readonly causes: readonly {
                readonly cause: string;
                readonly downtimePerYear: number;
                readonly share: number;
              }[];
              readonly atRisk: readonly {
                readonly name: string;
                readonly asked: string;
                readonly expected: string;
                readonly service?: undefined | string;
              }[];
              readonly assumptions: readonly {
                readonly what: string;
                readonly value: string;
                readonly grade: string;
                readonly source: string;
                readonly kind?: undefined | string;
                readonly derived?: undefined | boolean;
              }[];
            };
        readonly slo?:
          | undefined
          | {
              readonly missProbability: null | number;
              readonly promisable: number;
              readonly meanDowntime: number;
              readonly burn: readonly {
                readonly cause: string;
                readonly downtime: number;
                readonly share: number;
                readonly shareOfBudget: null | number;
              }[];
              readonly intervals: {
                readonly missProbability: null | ConfidenceInterval;
                readonly promisable: ConfidenceInterval;
                readonly longOutageProbability?: undefined | ConfidenceInterval;
              };
              readonly method: string;
              readonly simulatedWindows: number;
              readonly target: null | number;
              readonly window: number;
              readonly errorBudget: null | number;
              readonly longOutageProbability?: undefined | number;
              readonly longerThan?: undefined | number;
              readonly inProduction?:
                | undefined
                | {
                    readonly missProbability: null | number;
                    readonly promisable: number;
                    readonly meanDowntime: number;
                    readonly burn: readonly {
                      readonly cause: string;
                      readonly downtime: number;
                      readonly share: number;
                      readonly shareOfBudget: null | number;
                    }[];
                    readonly intervals: {
                      readonly missProbability: null | ConfidenceInterval;
                      readonly promisable: ConfidenceInterval;
                      readonly longOutageProbability?: undefined | ConfidenceInterval;
                    };
                    readonly method: string;
                    readonly simulatedWindows: number;
                    readonly environment: string;
                    readonly longOutageProbability?: undefined | number;
                  };
            };
        readonly history?:
          | undefined
          | {
              readonly files: readonly { readonly file: string; readonly understood: string }[];
              readonly period: { readonly since: string; readonly until: string; readonly seconds: number };
              readonly of: string;
              readonly model: {
                readonly isBound: boolean;
                readonly downtimePerYear: number;
                readonly outagesPerYear: number;
                readonly low: number;
                readonly high: number;
              };
              readonly had: {
                readonly outages: number;
                readonly downtime: number;
                readonly downtimePerYear: number;
                readonly chance: number;
                readonly verdict: string;
                readonly outagesPerYear: number;
              };
              readonly leftOut: readonly {
                readonly outages: number;
                readonly downtime: number;
                readonly cause: string;
                readonly downtimePerYear: number;
                readonly section: string;
              }[];
              readonly rest: null | {
                readonly downtimePerYear: number;
                readonly chance: number;
                readonly verdict: string;
              };
              readonly notes: readonly string[];
              readonly unknown?: undefined | number;
              readonly timeZone?: undefined | string;
              readonly serviceHours?:
                | undefined
                | { readonly hours: string; readonly days: number; readonly seconds: number };
              readonly forecast?:
                | undefined
                | {
                    readonly seconds: number;
                    readonly level: number;
                    readonly downtime: { readonly median: number; readonly low: number; readonly high: number };
                    readonly availability: { readonly median: number; readonly low: number; readonly high: number };
                    readonly fittedDowntime: number;
                    readonly notes: readonly string[];
                  };
              readonly production?:
                | undefined
                | {
                    readonly environment: string;
                    readonly downtimePerYear: { readonly mean: number; readonly low: number; readonly high: number };
                  };
              readonly updatedEnvironment?:
                | undefined
                | {
                    readonly environment: string;
                    readonly outageRate: number;
                    readonly outageDuration: number;
                    readonly recordWeight: number;
                    readonly downtimePerYear: number;
                    readonly scenario: string;
                  };
            };
        readonly cluster?: undefined | { readonly service: string; readonly keys: readonly string[] };
        readonly fingerprints?:
          | undefined
          | { readonly [key: string]: { readonly own: string; readonly dependsOn: string } };
        readonly importances?: undefined | { readonly [key: string]: number };
      }
  )[];
  readonly passedOver?: undefined | string;
  readonly differences: readonly {
    readonly architecture: string;
    readonly against: string;
    readonly downtimePerYear: ConfidenceInterval;
    readonly outagesPerYear: ConfidenceInterval;
    readonly services?:
      | undefined
      | readonly { readonly name: string; readonly status: string; readonly downtimePerYear: number }[];
  }[];
  readonly purchases: readonly {
    readonly design: number;
    readonly copies: number;
    readonly alternative: boolean;
    readonly nodes: number;
    readonly services: number;
    readonly allUp: {
      readonly unavailability: ConfidenceInterval;
      readonly downtimePerYear: ConfidenceInterval;
      readonly outagesPerYear: ConfidenceInterval;
    };
    readonly cost: {
      readonly infrastructure: number;
      readonly outage: null | ConfidenceInterval;
      readonly total: null | ConfidenceInterval;
      readonly currency: string;
    };
    readonly name?: undefined | string;
    readonly neededNodes?: undefined | number;
    readonly recovery?:
      | undefined
      | {
          readonly share: number;
          readonly failoverTime: null | number;
          readonly dataLoss: null | number;
          readonly siteFailoverTime?: undefined | null | number;
          readonly serverFailure?:
            | undefined
            | {
                readonly recoveryTime: null | number;
                readonly share?: undefined | number;
                readonly shareOfYears?: undefined | number;
              };
          readonly serverDataLoss?: undefined | null | number;
          readonly disasterRecovery?:
            | undefined
            | {
                readonly lostPlace: string;
                readonly strategy: string;
                readonly place: null | string;
                readonly isAutomatic: boolean;
                readonly share: number;
                readonly recoveryTime: null | number;
                readonly dataLoss: null | number;
                readonly replica?: undefined | string;
                readonly survivorsStop?: undefined | boolean;
                readonly assumesThirdSite?: undefined | boolean;
                readonly slowLink?:
                  | undefined
                  | {
                      readonly bitsPerSecond: number;
                      readonly averageBitsPerSecond: number;
                      readonly delay: null | number;
                    };
                readonly steps?: undefined | readonly { readonly name: string; readonly seconds: number }[];
                readonly data?:
                  | undefined
                  | {
                      readonly size: number;
                      readonly isSizeAssumed: boolean;
                      readonly restoreRate: number;
                      readonly isRateAssumed: boolean;
                    };
                readonly link?:
                  | undefined
                  | {
                      readonly averageBitsPerSecond: number;
                      readonly bitsPerSecond: number;
                      readonly firstCopyTime: number;
                    };
              };
        };
    readonly survival?:
      | undefined
      | readonly {
          readonly cause: string;
          readonly class: string;
          readonly perYear: null | number;
          readonly share: number;
          readonly recoveryTime: null | number;
          readonly dataLoss: null | number;
          readonly verdict: null | string;
          readonly fault: string;
          readonly name: string;
          readonly outcome: string;
          readonly outcomeShare: number;
          readonly reason: string;
          readonly subject?: undefined | string;
          readonly unknown?: undefined | readonly string[];
          readonly rto?: undefined | { readonly target: number; readonly verdict: string };
          readonly rpo?: undefined | { readonly target: number; readonly verdict: string };
          readonly wouldMiss?: undefined | readonly string[];
          readonly experiment?:
            | undefined
            | {
                readonly faults: readonly {
                  readonly at: string;
                  readonly kind: string;
                  readonly target: string | readonly string[];
                  readonly for?: undefined | string;
                  readonly clients?: undefined | string;
                  readonly destroys?: undefined | boolean;
                }[];
                readonly lasts: string;
              };
        }[];
    readonly sharedCause?: undefined | { readonly cause: string; readonly share: number };
    readonly limits?:
      | undefined
      | {
          readonly downtimePerYear?: undefined | number;
          readonly failoverTime?: undefined | number;
          readonly dataLoss?: undefined | number;
        };
  }[];
  readonly costOrder?:
    | undefined
    | {
        readonly architectures: readonly string[];
        readonly workloads: readonly {
          readonly services: number;
          readonly state: string;
          readonly infrastructure: readonly number[];
          readonly holds: boolean;
        }[];
      };
}

interface SweepResult {
  readonly vary: readonly { readonly name: string; readonly values: readonly string[] }[];
  readonly points: readonly {
    readonly result: null | RunResult | ComparedStackResult;
    readonly at: { readonly [key: string]: string };
    readonly why: null | string;
    readonly domainLoss?:
      | undefined
      | { readonly kind: string; readonly domains: number; readonly nodesLeft: number; readonly nodesNeeded: number };
  }[];
  readonly defaultCounts?: undefined | DefaultCounts;
}

interface ComparedStackResult {
  readonly formatVersion: string;
  readonly scenario: string;
  readonly understood: string;
  readonly nodes: number;
  readonly seed: string;
  readonly method: string;
  readonly replications: number;
  readonly simulatedYears: number;
  readonly availability: ConfidenceInterval;
  readonly nines: ConfidenceInterval;
  readonly unavailability: ConfidenceInterval;
  readonly downtimePerYear: ConfidenceInterval;
  readonly downtimePerMonth: ConfidenceInterval;
  readonly outagesPerYear: ConfidenceInterval;
  readonly meanOutage: null | ConfidenceInterval;
  readonly degraded: ConfidenceInterval;
  readonly outageDuration: null | DurationQuantiles;
  readonly yearlyDowntime: null | {
    readonly without: ConfidenceInterval;
    readonly within: readonly {
      readonly availability: number;
      readonly seconds: number;
      readonly probability: ConfidenceInterval;
    }[];
    readonly quantiles: null | {
      readonly p50: ConfidenceInterval;
      readonly p95: ConfidenceInterval;
      readonly p99: ConfidenceInterval;
    };
  };
  readonly rto: null | {
    readonly objective: null | number;
    readonly from: string;
    readonly at: null | string;
    readonly violationsPerYear: ConfidenceInterval;
    readonly yearWithout: ConfidenceInterval;
    readonly withinShare: null | ConfidenceInterval;
    readonly kept: ConfidenceInterval;
    readonly verdict: string;
    readonly least?: undefined | string;
    readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
    readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
    readonly lacks?: undefined | string;
    readonly byClass?:
      | undefined
      | {
          readonly storage?:
            | undefined
            | {
                readonly objective: number;
                readonly inModel: boolean;
                readonly violationsPerYear: ConfidenceInterval;
                readonly yearWithout: ConfidenceInterval;
                readonly kept: ConfidenceInterval;
                readonly verdict: string;
                readonly withinShare: null | ConfidenceInterval;
                readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
              };
          readonly zone?:
            | undefined
            | {
                readonly objective: number;
                readonly inModel: boolean;
                readonly violationsPerYear: ConfidenceInterval;
                readonly yearWithout: ConfidenceInterval;
                readonly kept: ConfidenceInterval;
                readonly verdict: string;
                readonly withinShare: null | ConfidenceInterval;
                readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
              };
          readonly application?:
            | undefined
            | {
                readonly objective: number;
                readonly inModel: boolean;
                readonly violationsPerYear: ConfidenceInterval;
                readonly yearWithout: ConfidenceInterval;
                readonly kept: ConfidenceInterval;
                readonly verdict: string;
                readonly withinShare: null | ConfidenceInterval;
                readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
              };
          readonly corruption?:
            | undefined
            | {
                readonly objective: number;
                readonly inModel: boolean;
                readonly violationsPerYear: ConfidenceInterval;
                readonly yearWithout: ConfidenceInterval;
                readonly kept: ConfidenceInterval;
                readonly verdict: string;
                readonly withinShare: null | ConfidenceInterval;
                readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
              };
          readonly node?:
            | undefined
            | {
                readonly objective: number;
                readonly inModel: boolean;
                readonly violationsPerYear: ConfidenceInterval;
                readonly yearWithout: ConfidenceInterval;
                readonly kept: ConfidenceInterval;
                readonly verdict: string;
                readonly withinShare: null | ConfidenceInterval;
                readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
              };
          readonly region?:
            | undefined
            | {
                readonly objective: number;
                readonly inModel: boolean;
                readonly violationsPerYear: ConfidenceInterval;
                readonly yearWithout: ConfidenceInterval;
                readonly kept: ConfidenceInterval;
                readonly verdict: string;
                readonly withinShare: null | ConfidenceInterval;
                readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
              };
          readonly default?:
            | undefined
            | {
                readonly objective: number;
                readonly inModel: boolean;
                readonly violationsPerYear: ConfidenceInterval;
                readonly yearWithout: ConfidenceInterval;
                readonly kept: ConfidenceInterval;
                readonly verdict: string;
                readonly withinShare: null | ConfidenceInterval;
                readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
              };
          readonly network?:
            | undefined
            | {
                readonly objective: number;
                readonly inModel: boolean;
                readonly violationsPerYear: ConfidenceInterval;
                readonly yearWithout: ConfidenceInterval;
                readonly kept: ConfidenceInterval;
                readonly verdict: string;
                readonly withinShare: null | ConfidenceInterval;
                readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
                readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
              };
        };
    readonly outOfScope?: undefined | readonly string[];
  };
  readonly objectives: readonly {
    readonly name: string;
    readonly asked: string;
    readonly got: string;
    readonly verdict: string;
    readonly limit?: undefined | string;
    readonly share?: undefined | string;
    readonly lostPlace?: undefined | string;
    readonly service?: undefined | string;
  }[];
  readonly ceiling: null | number;
  readonly singlePoints: readonly (
    | { readonly service: string; readonly faults: readonly string[] }
    | { readonly site: string; readonly services: readonly string[] }
  )[];
  readonly seen: readonly string[];
  readonly services: {
    readonly [key: string]: {
      readonly availability: ConfidenceInterval;
      readonly unavailability: ConfidenceInterval;
      readonly downtimePerYear: ConfidenceInterval;
      readonly outagesPerYear: ConfidenceInterval;
      readonly kind: string;
      readonly understood: string;
      readonly nodes: number;
      readonly dependsOn: readonly {
        readonly of: readonly string[];
        readonly need: number;
        readonly hard: boolean;
        readonly failover?: undefined | number;
        readonly failoverSuccess?: undefined | number;
        readonly recoveryTime?: undefined | number;
      }[];
      readonly method: null | string;
      readonly own: null | {
        readonly availability: ConfidenceInterval;
        readonly unavailability: ConfidenceInterval;
        readonly downtimePerYear: ConfidenceInterval;
        readonly outagesPerYear: ConfidenceInterval;
      };
      readonly ceiling: null | number;
      readonly wouldSave: number;
      readonly pool?: undefined | string;
      readonly managed?:
        | undefined
        | {
            readonly name: string;
            readonly title: string;
            readonly scope: string;
            readonly sites: readonly string[];
            readonly basis: string;
            readonly sla: null | number;
            readonly slaSource: null | string;
            readonly failoverTime: null | number;
            readonly instances: number;
            readonly size: null | string;
          };
      readonly count?: undefined | number;
      readonly dataThreats?:
        | undefined
        | {
            readonly retention: number;
            readonly immutableRetention: null | number;
            readonly ransomware?:
              | undefined
              | {
                  readonly incidentsPerYear: number;
                  readonly noCleanCopy: {
                    readonly perIncident: number;
                    readonly retentionTooShort: number;
                    readonly inPeriod: number;
                    readonly period: number;
                  };
                  readonly recoveryPoint: null | { readonly mean: number; readonly p95: number };
                  readonly meanDowntime: number;
                  readonly expectedLoss: {
                    readonly downtime: null | number;
                    readonly lostWrites: null | number;
                    readonly allData: null | number;
                    readonly total: null | number;
                  };
                };
            readonly silentCorruption?:
              | undefined
              | {
                  readonly incidentsPerYear: number;
                  readonly noCleanCopy: {
                    readonly perIncident: number;
                    readonly retentionTooShort: number;
                    readonly inPeriod: number;
                    readonly period: number;
                  };
                  readonly recoveryPoint: null | { readonly mean: number; readonly p95: number };
                  readonly meanDowntime: number;
                  readonly expectedLoss: {
                    readonly downtime: null | number;
                    readonly lostWrites: null | number;
                    readonly allData: null | number;
                    readonly total: null | number;
                  };
                };
          };
      readonly failureTable?:
        | undefined
        | readonly {
            readonly cause: string;
            readonly class: string;
            readonly perYear: null | number;
            readonly share: number;
            readonly recoveryTime: null | number;
            readonly dataLoss: null | number;
            readonly verdict: null | string;
            readonly subject?: undefined | string;
            readonly unknown?: undefined | readonly string[];
            readonly rto?: undefined | { readonly target: number; readonly verdict: string };
            readonly rpo?: undefined | { readonly target: number; readonly verdict: string };
            readonly wouldMiss?: undefined | readonly string[];
          }[];
      readonly rto?:
        | undefined
        | {
            readonly objective: null | number;
            readonly from: string;
            readonly at: null | string;
            readonly violationsPerYear: ConfidenceInterval;
            readonly yearWithout: ConfidenceInterval;
            readonly withinShare: null | ConfidenceInterval;
            readonly kept: ConfidenceInterval;
            readonly verdict: string;
            readonly least?: undefined | string;
            readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
            readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
            readonly lacks?: undefined | string;
            readonly byClass?:
              | undefined
              | {
                  readonly storage?:
                    | undefined
                    | {
                        readonly objective: number;
                        readonly inModel: boolean;
                        readonly violationsPerYear: ConfidenceInterval;
                        readonly yearWithout: ConfidenceInterval;
                        readonly kept: ConfidenceInterval;
                        readonly verdict: string;
                        readonly withinShare: null | ConfidenceInterval;
                        readonly fewObservations?:
                          | undefined
                          | { readonly count: number; readonly needed: null | number };
                        readonly decidedBy?:
                          | undefined
                          | { readonly cause: string; readonly subject?: undefined | string };
                      };
                  readonly zone?:
                    | undefined
                    | {
                        readonly objective: number;
                        readonly inModel: boolean;
                        readonly violationsPerYear: ConfidenceInterval;
                        readonly yearWithout: ConfidenceInterval;
                        readonly kept: ConfidenceInterval;
                        readonly verdict: string;
                        readonly withinShare: null | ConfidenceInterval;
                        readonly fewObservations?:
                          | undefined
                          | { readonly count: number; readonly needed: null | number };
                        readonly decidedBy?:
                          | undefined
                          | { readonly cause: string; readonly subject?: undefined | string };
                      };
                  readonly application?:
                    | undefined
                    | {
                        readonly objective: number;
                        readonly inModel: boolean;
                        readonly violationsPerYear: ConfidenceInterval;
                        readonly yearWithout: ConfidenceInterval;
                        readonly kept: ConfidenceInterval;
                        readonly verdict: string;
                        readonly withinShare: null | ConfidenceInterval;
                        readonly fewObservations?:
                          | undefined
                          | { readonly count: number; readonly needed: null | number };
                        readonly decidedBy?:
                          | undefined
                          | { readonly cause: string; readonly subject?: undefined | string };
                      };
                  readonly corruption?:
                    | undefined
                    | {
                        readonly objective: number;
                        readonly inModel: boolean;
                        readonly violationsPerYear: ConfidenceInterval;
                        readonly yearWithout: ConfidenceInterval;
                        readonly kept: ConfidenceInterval;
                        readonly verdict: string;
                        readonly withinShare: null | ConfidenceInterval;
                        readonly fewObservations?:
                          | undefined
                          | { readonly count: number; readonly needed: null | number };
                        readonly decidedBy?:
                          | undefined
                          | { readonly cause: string; readonly subject?: undefined | string };
                      };
                  readonly node?:
                    | undefined
                    | {
                        readonly objective: number;
                        readonly inModel: boolean;
                        readonly violationsPerYear: ConfidenceInterval;
                        readonly yearWithout: ConfidenceInterval;
                        readonly kept: ConfidenceInterval;
                        readonly verdict: string;
                        readonly withinShare: null | ConfidenceInterval;
                        readonly fewObservations?:
                          | undefined
                          | { readonly count: number; readonly needed: null | number };
                        readonly decidedBy?:
                          | undefined
                          | { readonly cause: string; readonly subject?: undefined | string };
                      };
                  readonly region?:
                    | undefined
                    | {
                        readonly objective: number;
                        readonly inModel: boolean;
                        readonly violationsPerYear: ConfidenceInterval;
                        readonly yearWithout: ConfidenceInterval;
                        readonly kept: ConfidenceInterval;
                        readonly verdict: string;
                        readonly withinShare: null | ConfidenceInterval;
                        readonly fewObservations?:
                          | undefined
                          | { readonly count: number; readonly needed: null | number };
                        readonly decidedBy?:
                          | undefined
                          | { readonly cause: string; readonly subject?: undefined | string };
                      };
                  readonly default?:
                    | undefined
                    | {
                        readonly objective: number;
                        readonly inModel: boolean;
                        readonly violationsPerYear: ConfidenceInterval;
                        readonly yearWithout: ConfidenceInterval;
                        readonly kept: ConfidenceInterval;
                        readonly verdict: string;
                        readonly withinShare: null | ConfidenceInterval;
                        readonly fewObservations?:
                          | undefined
                          | { readonly count: number; readonly needed: null | number };
                        readonly decidedBy?:
                          | undefined
                          | { readonly cause: string; readonly subject?: undefined | string };
                      };
                  readonly network?:
                    | undefined
                    | {
                        readonly objective: number;
                        readonly inModel: boolean;
                        readonly violationsPerYear: ConfidenceInterval;
                        readonly yearWithout: ConfidenceInterval;
                        readonly kept: ConfidenceInterval;
                        readonly verdict: string;
                        readonly withinShare: null | ConfidenceInterval;
                        readonly fewObservations?:
                          | undefined
                          | { readonly count: number; readonly needed: null | number };
                        readonly decidedBy?:
                          | undefined
                          | { readonly cause: string; readonly subject?: undefined | string };
                      };
                };
            readonly outOfScope?: undefined | readonly string[];
          };
      readonly rpo?:
        | undefined
        | {
            readonly lossPerIncident: null | {
              readonly mean: ConfidenceInterval;
              readonly p5: ConfidenceInterval;
              readonly p50: ConfidenceInterval;
              readonly p95: ConfidenceInterval;
              readonly p99: ConfidenceInterval;
              readonly count: number;
              readonly max: null | number;
            };
            readonly causes: {
              readonly storage?:
                | undefined
                | {
                    readonly from: string;
                    readonly perYear: ConfidenceInterval;
                    readonly longest: null | number;
                    readonly longestByItself?: undefined | number;
                  };
              readonly corruption?:
                | undefined
                | {
                    readonly from: string;
                    readonly perYear: ConfidenceInterval;
                    readonly longest: null | number;
                    readonly longestByItself?: undefined | number;
                  };
              readonly alone?:
                | undefined
                | {
                    readonly from: string;
                    readonly perYear: ConfidenceInterval;
                    readonly longest: null | number;
                    readonly longestByItself?: undefined | number;
                  };
              readonly everything?:
                | undefined
                | {
                    readonly from: string;
                    readonly perYear: ConfidenceInterval;
                    readonly longest: null | number;
                    readonly longestByItself?: undefined | number;
                  };
              readonly interruption?:
                | undefined
                | {
                    readonly from: string;
                    readonly perYear: ConfidenceInterval;
                    readonly longest: null | number;
                    readonly longestByItself?: undefined | number;
                  };
              readonly isolation?:
                | undefined
                | {
                    readonly from: string;
                    readonly perYear: ConfidenceInterval;
                    readonly longest: null | number;
                    readonly longestByItself?: undefined | number;
                  };
              readonly takeover?:
                | undefined
                | {
                    readonly from: string;
                    readonly perYear: ConfidenceInterval;
                    readonly longest: null | number;
                    readonly longestByItself?: undefined | number;
                  };
            };
            readonly objective: null | number;
            readonly violationsPerYear: ConfidenceInterval;
            readonly yearWithout: ConfidenceInterval;
            readonly kept: ConfidenceInterval;
            readonly verdict: string;
            readonly least?: undefined | string;
            readonly fewObservations?: undefined | { readonly count: number; readonly needed: null | number };
            readonly decidedBy?: undefined | { readonly cause: string; readonly subject?: undefined | string };
            readonly byClass?:
              | undefined
              | {
                  readonly storage?:
                    | undefined
                    | {
                        readonly objective: number;
                        readonly inModel: boolean;
                        readonly violationsPerYear: ConfidenceInterval;
                        readonly yearWithout: ConfidenceInterval;
                        readonly kept: ConfidenceInterval;
                        readonly verdict: string;
                        readonly lossPerIncident: null | {
                          readonly mean: ConfidenceInterval;
                          readonly p5: ConfidenceInterval;
                          readonly p50: ConfidenceInterval;
                          readonly p95: ConfidenceInterval;
                          readonly p99: ConfidenceInterval;
                          readonly count: number;
                          readonly max: null | number;
                        };
                        readonly causes: {
                          readonly storage?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly corruption?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly alone?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly everything?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly interruption?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly isolation?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly takeover?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                        };
                        readonly fewObservations?:
                          | undefined
                          | { readonly count: number; readonly needed: null | number };
                        readonly decidedBy?:
                          | undefined
                          | { readonly cause: string; readonly subject?: undefined | string };
                      };
                  readonly zone?:
                    | undefined
                    | {
                        readonly objective: number;
                        readonly inModel: boolean;
                        readonly violationsPerYear: ConfidenceInterval;
                        readonly yearWithout: ConfidenceInterval;
                        readonly kept: ConfidenceInterval;
                        readonly verdict: string;
                        readonly lossPerIncident: null | {
                          readonly mean: ConfidenceInterval;
                          readonly p5: ConfidenceInterval;
                          readonly p50: ConfidenceInterval;
                          readonly p95: ConfidenceInterval;
                          readonly p99: ConfidenceInterval;
                          readonly count: number;
                          readonly max: null | number;
                        };
                        readonly causes: {
                          readonly storage?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly corruption?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly alone?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly everything?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly interruption?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly isolation?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly takeover?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                        };
                        readonly fewObservations?:
                          | undefined
                          | { readonly count: number; readonly needed: null | number };
                        readonly decidedBy?:
                          | undefined
                          | { readonly cause: string; readonly subject?: undefined | string };
                      };
                  readonly application?:
                    | undefined
                    | {
                        readonly objective: number;
                        readonly inModel: boolean;
                        readonly violationsPerYear: ConfidenceInterval;
                        readonly yearWithout: ConfidenceInterval;
                        readonly kept: ConfidenceInterval;
                        readonly verdict: string;
                        readonly lossPerIncident: null | {
                          readonly mean: ConfidenceInterval;
                          readonly p5: ConfidenceInterval;
                          readonly p50: ConfidenceInterval;
                          readonly p95: ConfidenceInterval;
                          readonly p99: ConfidenceInterval;
                          readonly count: number;
                          readonly max: null | number;
                        };
                        readonly causes: {
                          readonly storage?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly corruption?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly alone?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly everything?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly interruption?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly isolation?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly takeover?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                        };
                        readonly fewObservations?:
                          | undefined
                          | { readonly count: number; readonly needed: null | number };
                        readonly decidedBy?:
                          | undefined
                          | { readonly cause: string; readonly subject?: undefined | string };
                      };
                  readonly corruption?:
                    | undefined
                    | {
                        readonly objective: number;
                        readonly inModel: boolean;
                        readonly violationsPerYear: ConfidenceInterval;
                        readonly yearWithout: ConfidenceInterval;
                        readonly kept: ConfidenceInterval;
                        readonly verdict: string;
                        readonly lossPerIncident: null | {
                          readonly mean: ConfidenceInterval;
                          readonly p5: ConfidenceInterval;
                          readonly p50: ConfidenceInterval;
                          readonly p95: ConfidenceInterval;
                          readonly p99: ConfidenceInterval;
                          readonly count: number;
                          readonly max: null | number;
                        };
                        readonly causes: {
                          readonly storage?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly corruption?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly alone?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly everything?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly interruption?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly isolation?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly takeover?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                        };
                        readonly fewObservations?:
                          | undefined
                          | { readonly count: number; readonly needed: null | number };
                        readonly decidedBy?:
                          | undefined
                          | { readonly cause: string; readonly subject?: undefined | string };
                      };
                  readonly node?:
                    | undefined
                    | {
                        readonly objective: number;
                        readonly inModel: boolean;
                        readonly violationsPerYear: ConfidenceInterval;
                        readonly yearWithout: ConfidenceInterval;
                        readonly kept: ConfidenceInterval;
                        readonly verdict: string;
                        readonly lossPerIncident: null | {
                          readonly mean: ConfidenceInterval;
                          readonly p5: ConfidenceInterval;
                          readonly p50: ConfidenceInterval;
                          readonly p95: ConfidenceInterval;
                          readonly p99: ConfidenceInterval;
                          readonly count: number;
                          readonly max: null | number;
                        };
                        readonly causes: {
                          readonly storage?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly corruption?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly alone?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly everything?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly interruption?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly isolation?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly takeover?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                        };
                        readonly fewObservations?:
                          | undefined
                          | { readonly count: number; readonly needed: null | number };
                        readonly decidedBy?:
                          | undefined
                          | { readonly cause: string; readonly subject?: undefined | string };
                      };
                  readonly region?:
                    | undefined
                    | {
                        readonly objective: number;
                        readonly inModel: boolean;
                        readonly violationsPerYear: ConfidenceInterval;
                        readonly yearWithout: ConfidenceInterval;
                        readonly kept: ConfidenceInterval;
                        readonly verdict: string;
                        readonly lossPerIncident: null | {
                          readonly mean: ConfidenceInterval;
                          readonly p5: ConfidenceInterval;
                          readonly p50: ConfidenceInterval;
                          readonly p95: ConfidenceInterval;
                          readonly p99: ConfidenceInterval;
                          readonly count: number;
                          readonly max: null | number;
                        };
                        readonly causes: {
                          readonly storage?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly corruption?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly alone?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly everything?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly interruption?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly isolation?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly takeover?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                        };
                        readonly fewObservations?:
                          | undefined
                          | { readonly count: number; readonly needed: null | number };
                        readonly decidedBy?:
                          | undefined
                          | { readonly cause: string; readonly subject?: undefined | string };
                      };
                  readonly default?:
                    | undefined
                    | {
                        readonly objective: number;
                        readonly inModel: boolean;
                        readonly violationsPerYear: ConfidenceInterval;
                        readonly yearWithout: ConfidenceInterval;
                        readonly kept: ConfidenceInterval;
                        readonly verdict: string;
                        readonly lossPerIncident: null | {
                          readonly mean: ConfidenceInterval;
                          readonly p5: ConfidenceInterval;
                          readonly p50: ConfidenceInterval;
                          readonly p95: ConfidenceInterval;
                          readonly p99: ConfidenceInterval;
                          readonly count: number;
                          readonly max: null | number;
                        };
                        readonly causes: {
                          readonly storage?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly corruption?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly alone?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly everything?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly interruption?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly isolation?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly takeover?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                        };
                        readonly fewObservations?:
                          | undefined
                          | { readonly count: number; readonly needed: null | number };
                        readonly decidedBy?:
                          | undefined
                          | { readonly cause: string; readonly subject?: undefined | string };
                      };
                  readonly network?:
                    | undefined
                    | {
                        readonly objective: number;
                        readonly inModel: boolean;
                        readonly violationsPerYear: ConfidenceInterval;
                        readonly yearWithout: ConfidenceInterval;
                        readonly kept: ConfidenceInterval;
                        readonly verdict: string;
                        readonly lossPerIncident: null | {
                          readonly mean: ConfidenceInterval;
                          readonly p5: ConfidenceInterval;
                          readonly p50: ConfidenceInterval;
                          readonly p95: ConfidenceInterval;
                          readonly p99: ConfidenceInterval;
                          readonly count: number;
                          readonly max: null | number;
                        };
                        readonly causes: {
                          readonly storage?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly corruption?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly alone?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly everything?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly interruption?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly isolation?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                          readonly takeover?:
                            | undefined
                            | {
                                readonly from: string;
                                readonly perYear: ConfidenceInterval;
                                readonly longest: null | number;
                                readonly longestByItself?: undefined | number;
                              };
                        };
                        readonly fewObservations?:
                          | undefined
                          | { readonly count: number; readonly needed: null | number };
                        readonly decidedBy?:
                          | undefined
                          | { readonly cause: string; readonly subject?: undefined | string };
                      };
                };
            readonly outOfScope?: undefined | readonly string[];
          };
      readonly cost?:
        | undefined
        | {
            readonly infrastructure: number;
            readonly lines: readonly {
              readonly what: string;
              readonly perYear: number;
              readonly source: string;
              readonly grade: string;
            }[];
            readonly outage: null | ConfidenceInterval;
          };
    };
  };
  readonly cost: {
    readonly infrastructure: number;
    readonly outage: null | ConfidenceInterval;
    readonly credits: null | ConfidenceInterval;
    readonly currency: string;
    readonly dataLoss?: undefined | number;
  };
  readonly warnings: readonly {
    readonly code: string;
    readonly text: string;
    readonly parts?:
      | undefined
      | readonly (
          | string
          | {
              readonly kind: string;
              readonly name: string;
              readonly value?: undefined | string;
              readonly verb?: undefined | string;
            }
          | {
              readonly kind: string;
              readonly role: string;
              readonly header: string;
              readonly unit?: undefined | string;
            }
          | { readonly kind: string; readonly text: string; readonly otherwise: string }
          | {
              readonly kind: string;
              readonly parts: readonly (
                | string
                | {
                    readonly kind: string;
                    readonly name: string;
                    readonly value?: undefined | string;
                    readonly verb?: undefined | string;
                  }
                | {
                    readonly kind: string;
                    readonly role: string;
                    readonly header: string;
                    readonly unit?: undefined | string;
                  }
                | { readonly kind: string; readonly text: string; readonly otherwise: string }
              )[];
            }
        )[];
    readonly field?: undefined | string;
  }[];
  readonly notModelled: readonly string[];
  readonly notes: readonly string[];
  readonly assumptions: readonly {
    readonly what: string;
    readonly value: string;
    readonly grade: string;
    readonly source: string;
    readonly services: readonly string[];
    readonly kind?: undefined | string;
    readonly derived?: undefined | boolean;
  }[];
  readonly assessment: {
    readonly scope: string;
    readonly environment: string;
    readonly downtimePerYear: {
      readonly cluster: number;
      readonly infrastructure: number;
      readonly production: number;
    };
    readonly intervals: {
      readonly cluster: { readonly low: number; readonly high: number };
      readonly infrastructure: { readonly low: number; readonly high: number };
      readonly production: { readonly low: number; readonly high: number };
    };
    readonly causes: readonly { readonly cause: string; readonly scope: string; readonly downtimePerYear: number }[];
    readonly annualCost: number;
    readonly infrastructureCost: number;
    readonly currency: string;
    readonly targets: readonly {
      readonly name: string;
      readonly asked: string;
      readonly got: string;
      readonly verdict: string;
      readonly verdicts: { readonly cluster: string; readonly infrastructure: string; readonly production: string };
      readonly limit?: undefined | string;
      readonly share?: undefined | string;
      readonly lostPlace?: undefined | string;
      readonly service?: undefined | string;
      readonly clusterOnlyIn?: undefined | readonly string[];
    }[];
  };
  readonly longestInTenYears: null | ConfidenceInterval;
  readonly mission: null | {
    readonly horizon: number;
    readonly downtime: ConfidenceInterval;
    readonly outages: ConfidenceInterval;
    readonly unreliability: ConfidenceInterval;
  };
  readonly mttf: null | ConfidenceInterval;
  readonly failureTable?:
    | undefined
    | readonly {
        readonly cause: string;
        readonly class: string;
        readonly perYear: null | number;
        readonly share: number;
        readonly recoveryTime: null | number;
        readonly dataLoss: null | number;
        readonly verdict: null | string;
        readonly subject?: undefined | string;
        readonly unknown?: undefined | readonly string[];
        readonly rto?: undefined | { readonly target: number; readonly verdict: string };
        readonly rpo?: undefined | { readonly target: number; readonly verdict: string };
        readonly wouldMiss?: undefined | readonly string[];
      }[];
  readonly unmodeled?: undefined | readonly string[];
  readonly pools?:
    | undefined
    | {
        readonly [key: string]: {
          readonly hosts: number;
          readonly utilization: { readonly cores: null | number; readonly memory: null | number };
          readonly toleratedFailures: number;
          readonly firstToWait: readonly string[];
          readonly sitesNotTolerated: readonly string[];
          readonly understood: string;
          readonly minimumHosts: number;
          readonly sites: readonly string[];
          readonly preemption: boolean;
          readonly hostFailuresPerYear: number;
          readonly meanRestart: number;
          readonly shortPerYear: number;
          readonly cost: {
            readonly infrastructure: number;
            readonly lines: readonly {
              readonly what: string;
              readonly perYear: number;
              readonly source: string;
              readonly grade: string;
            }[];
          };
        };
      };
  readonly failureDomains?:
    | undefined
    | readonly {
        readonly name: string;
        readonly kind: string;
        readonly in: readonly string[];
        readonly services: readonly string[];
        readonly wouldSave: null | number;
        readonly hosts?: undefined | number;
      }[];
  readonly approximation?: undefined | { readonly distributions: number; readonly areExponential: boolean };
  readonly defaultCounts?: undefined | { readonly quantities: number; readonly estimates: number };
  readonly forecast?:
    | undefined
    | {
        readonly downtimePerYear: { readonly mean: number; readonly low: number; readonly high: number };
        readonly availability: { readonly mean: number; readonly low: number; readonly high: number };
        readonly environment: string;
        readonly isModeled: boolean;
        readonly covers: string;
        readonly perService: {
          readonly downtimePerYear: { readonly mean: number; readonly low: number; readonly high: number };
          readonly availability: { readonly mean: number; readonly low: number; readonly high: number };
        };
        readonly clusterDowntimePerYear: number;
        readonly causes: readonly {
          readonly cause: string;
          readonly downtimePerYear: number;
          readonly share: number;
        }[];
        readonly atRisk: readonly {
          readonly name: string;
          readonly asked: string;
          readonly expected: string;
          readonly service?: undefined | string;
        }[];
        readonly assumptions: readonly {
          readonly what: string;
          readonly value: string;
          readonly grade: string;
          readonly source: string;
          readonly kind?: undefined | string;
          readonly derived?: undefined | boolean;
        }[];
      };
  readonly slo?:
    | undefined
    | {
        readonly missProbability: null | number;
        readonly promisable: number;
        readonly meanDowntime: number;
        readonly burn: readonly {
          readonly cause: string;
          readonly downtime: number;
          readonly share: number;
          readonly shareOfBudget: null | number;
        }[];
        readonly intervals: {
          readonly missProbability: null | ConfidenceInterval;
          readonly promisable: ConfidenceInterval;
          readonly longOutageProbability?: undefined | ConfidenceInterval;
        };
        readonly method: string;
        readonly simulatedWindows: number;
        readonly target: null | number;
        readonly window: number;
        readonly errorBudget: null | number;
        readonly longOutageProbability?: undefined | number;
        readonly longerThan?: undefined | number;
        readonly inProduction?:
          | undefined
          | {
              readonly missProbability: null | number;
              readonly promisable: number;
              readonly meanDowntime: number;
              readonly burn: readonly {
                readonly cause: string;
                readonly downtime: number;
                readonly share: number;
                readonly shareOfBudget: null | number;
              }[];
              readonly intervals: {
                readonly missProbability: null | ConfidenceInterval;
                readonly promisable: ConfidenceInterval;
                readonly longOutageProbability?: undefined | ConfidenceInterval;
              };
              readonly method: string;
              readonly simulatedWindows: number;
              readonly environment: string;
              readonly longOutageProbability?: undefined | number;
            };
      };
  readonly history?:
    | undefined
    | {
        readonly files: readonly { readonly file: string; readonly understood: string }[];
        readonly period: { readonly since: string; readonly until: string; readonly seconds: number };
        readonly of: string;
        readonly model: {
          readonly isBound: boolean;
          readonly downtimePerYear: number;
          readonly outagesPerYear: number;
          readonly low: number;
          readonly high: number;
        };
        readonly had: {
          readonly outages: number;
          readonly downtime: number;
          readonly downtimePerYear: number;
          readonly chance: number;
          readonly verdict: string;
          readonly outagesPerYear: number;
        };
        readonly leftOut: readonly {
          readonly outages: number;
          readonly downtime: number;
          readonly cause: string;
          readonly downtimePerYear: number;
          readonly section: string;
        }[];
        readonly rest: null | { readonly downtimePerYear: number; readonly chance: number; readonly verdict: string };
        readonly notes: readonly string[];
        readonly unknown?: undefined | number;
        readonly timeZone?: undefined | string;
        readonly serviceHours?: undefined | { readonly hours: string; readonly days: number; readonly seconds: number };
        readonly forecast?:
          | undefined
          | {
              readonly seconds: number;
              readonly level: number;
              readonly downtime: { readonly median: number; readonly low: number; readonly high: number };
              readonly availability: { readonly median: number; readonly low: number; readonly high: number };
              readonly fittedDowntime: number;
              readonly notes: readonly string[];
            };
        readonly production?:
          | undefined
          | {
              readonly environment: string;
              readonly downtimePerYear: { readonly mean: number; readonly low: number; readonly high: number };
            };
        readonly updatedEnvironment?:
          | undefined
          | {
              readonly environment: string;
              readonly outageRate: number;
              readonly outageDuration: number;
              readonly recordWeight: number;
              readonly downtimePerYear: number;
              readonly scenario: string;
            };
      };
  readonly cluster?: undefined | { readonly service: string; readonly keys: readonly string[] };
  readonly fingerprints?: undefined | { readonly [key: string]: { readonly own: string; readonly dependsOn: string } };
  readonly importances?: undefined | { readonly [key: string]: number };
}

interface DefaultCounts {
  readonly quantities: number;
  readonly estimates: number;
}
