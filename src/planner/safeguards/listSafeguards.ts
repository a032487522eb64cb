import type { Design } from "../../architectures/architecture.js";
import { designsFor } from "../../architectures/registry.js";
import type { StorageSpec } from "../../cluster/storage/storageSection.js";
import { doesOneJob } from "../../cluster/traits.js";
import { said } from "../../input/format/said.js";
import { formatDuration } from "../../input/units/duration.js";
import { DAY } from "../../input/units/time.js";
import { platformNamed } from "../../platforms/registry.js";
import type { Safeguards } from "../../results/safeguards.js";
import { SAFEGUARDS, type Safeguard } from "../../scenario/prices/safeguardsSchema.js";
import type { Scenario } from "../../scenario/scenario.js";
import { restoresBackup, takesVote } from "../../study/cost.js";
import { hasFenceDevices } from "../../study/safeguardItems.js";
import { explainTwoWriters } from "./unsafe.js";

const RISKS: Readonly<Record<Safeguard, string>> = {
  fencing: "a network partition can make two writers",
  storage: "a storage failure stops the service",
  backup: "deleted or corrupted data is lost for good",
};

/** For each safeguard, describes how a design provides it; null if it lacks it, and empty if it needs none. */
const DESCRIBE: Readonly<Record<Safeguard, (scenario: Scenario, design: Design) => string[] | null>> = {
  fencing: describeFencing,
  storage: describeStorage,
  backup: describeBackup,
};

/**
 * Lists the safeguards that a design has, and the risks of those that it lacks.
 * @param added the safeguards that the plan added to it.
 */
export function listSafeguards(scenario: Scenario, design: Design, added: readonly Safeguard[]): Safeguards {
  const relevant = scenario.state === "stateless" ? [] : SAFEGUARDS;
  const found = relevant.map((name) => ({ name, texts: DESCRIBE[name](scenario, design) }));
  return {
    required: scenario.needs?.safeguards?.required === true,
    included: found.flatMap(({ name, texts }) =>
      (texts ?? []).map((text) => ({ name, text, added: added.includes(name) })),
    ),
    waived: found.filter(({ texts }) => texts === null).map(({ name }) => ({ name, risk: RISKS[name] })),
  };
}

/** The label for a primary that stops writing as soon as it loses quorum. */
export const SELF_FENCING = "self-fencing";

function describeFencing(scenario: Scenario): string[] | null {
  const { spec, platform, architecture } = scenario;
  const { design } = designsFor(architecture);
  if (spec.nodes === 1 || doesOneJob(design)) return [];
  if (takesVote(scenario) || spec.recovery?.automatic) return ["a witness at a third site"];
  if (design.secondSite) return ["an operator who confirms a site failover"];
  if (explainTwoWriters(scenario) !== undefined) return null;
  const witness = spec.quorum?.witness && "a witness";
  if (design.majorityDecides) return said(witness, "a majority vote on every write");
  if (hasFenceDevices(scenario)) return said(witness, spec.fencing?.watchdog ? "watchdog fencing" : "fencing");
  return said(witness, platform ? `fencing by ${platform.name}` : SELF_FENCING);
}

const STORAGE_NAMES: Readonly<Record<StorageSpec["kind"], string>> = {
  local: "a local disk",
  raid: "RAID storage",
  san: "a SAN",
  nas: "a NAS",
  ceph: "replicated storage",
  glusterfs: "replicated storage",
};

function describeStorage({ spec, platform, architecture }: Scenario, { recoveryPoint }: Design): string[] | null {
  const { design } = designsFor(architecture);
  const { storage, replication, nodes } = spec;
  if (storage) return [STORAGE_NAMES[storage.kind]];
  if (replication) return [replication.stall ? "a synchronous replica" : "an asynchronous replica"];
  if (recoveryPoint === "backup") return ["disks that are lost with the server"];
  if (doesOneJob(design)) return ["storage for checkpoints"];
  const hasOwnCopies = design.majorityDecides || (platform && platformNamed(platform.name).writtenEverywhere);
  return hasOwnCopies && nodes > 1 ? ["a replica on each node"] : null;
}

function describeBackup(scenario: Scenario, design: Design): string[] | null {
  const { isKept, every } = scenario.spec.backup;
  if (!isKept && !design.buys.backup && !restoresBackup(scenario, design)) return null;
  return [every === DAY ? "a daily backup" : `a backup every ${formatDuration(every)}`];
}
