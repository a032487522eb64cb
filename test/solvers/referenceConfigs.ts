import type { ClusterConfig } from "../../src/cluster/clusterConfig.js";
import type { FailureModeSpec, TakeoverSpec } from "../../src/cluster/clusterSpec.js";
import type { FailureDomainSpec } from "../../src/cluster/failureDomains/failureDomainSpec.js";
import type { SharedStorageSpec } from "../../src/cluster/storage/storageSection.js";
import type { Distribution } from "../../src/kernel/distributions/distribution.js";
import { exponential } from "../../src/kernel/distributions/exponential.js";
import { immediate } from "../../src/kernel/distributions/immediate.js";

/** Rates per hour, as the reference models give them. */
export type Parameters = Readonly<Record<string, number>>;

const HOUR = 3600;
const atRate = (perHour: number) => exponential({ mean: perHour > 0 ? HOUR / perHour : Number.POSITIVE_INFINITY });

/** Builds the cluster configuration for a case of the reference models (kofn, nplus1, slots, dr2site, mttdl). */
export function buildReferenceConfig(model: string, p: Parameters): ClusterConfig {
  if (model === "kofn") return kOfN(p);
  if (model === "dr2site") return twoSites(p);
  if (model === "mttdl") return disks(p);
  return model === "nplus1" ? nPlusOne(p) : slots(p);
}

function slots(p: Parameters): ClusterConfig {
  return buildConfig(p.nodes, p.slots, {
    ...p,
    detection: atRate(p.det),
    takeover: { law: atRate(p.fo), coverage: p.c, manual: atRate(p.man), waitsForPerson: true },
  });
}

function nPlusOne(p: Parameters): ClusterConfig {
  return buildConfig(p.N + p.SP, p.N, { ...p, crews: p.CR, need: p.K, takeover: reliableTakeover(atRate(p.sigma)) });
}

function kOfN(p: Parameters): ClusterConfig {
  const shock = { every: atRate(p.beta * p.lam), detection: immediate(), repair: atRate(p.mu), needsCrew: true };
  return {
    ...buildConfig(p.N, p.N, { ...p, crews: p.CR, need: p.K }),
    hosting: "shared",
    survivorsFailWhileDown: p.susp === 0,
    commonCause: p.beta > 0 ? shock : undefined,
  };
}

/** Disks behind a server that never fails. */
function disks(p: Parameters): ClusterConfig {
  const storage: SharedStorageSpec = {
    kind: "raid",
    units: p.N,
    survives: p.M,
    life: atRate(p.lam),
    rebuild: atRate(p.mu),
    rebuilds: p.CR,
    unreadable: p.pu,
    restore: exponential({ mean: 10 * HOUR }),
  };
  return { ...buildConfig(1, 1, {}), storage };
}

/** Each site is destroyed with everything in it and rebuilt. The second takes over once a disaster is declared. */
function twoSites(p: Parameters): ClusterConfig {
  const site = (name: string, first: number, end: number, disasters: number): FailureDomainSpec => ({
    name,
    kind: "site",
    first,
    end,
    within: -1,
    crews: p.CR,
    fails: {
      life: atRate(disasters),
      repair: atRate(p.rb),
      detection: immediate(),
      restart: immediate(),
      destroys: true,
    },
  });
  return {
    ...buildConfig(p.N1 + p.N2, p.N1, { ...p, need: p.K1 }),
    hosting: "shared",
    sites: [site("main", 0, p.N1, p.d1), site("other", p.N1, p.N1 + p.N2, p.d2)],
    recovery: {
      detect: immediate(),
      declare: atRate(p.dec),
      automatic: false,
      steps: [{ name: "failover", takes: atRate(p.fo), success: p.pf }],
      manual: atRate(p.man),
      failback: { after: atRate(p.fb), takes: atRate(p.fbd) },
      comeBack: atRate(p.fo),
    },
  };
}

const reliableTakeover = (distribution: Distribution): TakeoverSpec => ({
  law: distribution,
  coverage: 1,
  manual: immediate(),
  waitsForPerson: true,
});

/** The settings that the reference models specify; the rest keep their defaults. */
interface ReferenceSettings {
  readonly lam?: number;
  readonly mu?: number;
  readonly alpha?: number;
  readonly crews?: number;
  readonly need?: number;
  readonly detection?: Distribution;
  readonly takeover?: TakeoverSpec;
}

function buildConfig(nodes: number, slots: number, settings: ReferenceSettings): ClusterConfig {
  const hardware: FailureModeSpec = {
    name: "hardware",
    life: atRate(settings.lam ?? 0),
    detection: settings.detection ?? immediate(),
    repair: atRate(settings.mu ?? 0),
    needsCrew: true,
    recovery: "failover",
    parts: { count: 1, need: 1, swap: immediate() },
  };
  return {
    classes: [{ name: "node", count: nodes, modes: [hardware] }],
    slots,
    need: settings.need ?? slots,
    hosting: "each",
    crews: settings.crews ?? 1,
    takeover: settings.takeover ?? reliableTakeover(immediate()),
    standby: { factor: settings.alpha ?? 1, latent: 0, test: immediate() },
    survivorsFailWhileDown: true,
  };
}
