import { designsFor } from "../../architectures/registry.js";
import type { DisruptionSpec } from "../../cluster/disruption/disruptionSpec.js";
import type { WrittenDomain } from "../../cluster/site/sitesSection.js";
import { doesOneJob, spansSites } from "../../cluster/traits.js";
import type { Assumption } from "../../input/presets/assumption.js";
import { defaultsFrom } from "../../input/presets/defaults.js";
import type { Catalogue } from "../../input/presets/presets.js";
import type { Written } from "../schema.js";
import { isCluster } from "../stack/stackAsked.js";
import { calibrateOutage } from "./calibration.js";
import { type Environment, NO_ENVIRONMENT } from "./environment.js";
import { buildEnclosureOutage, buildTypicalOutage, TYPICAL_KINDS, type TypicalKind } from "./outages.js";
import { listSites, placeInEnvironment, type Surroundings } from "./placement.js";

/** An environment, expressed in terms of the other scenario sections. */
export interface Expansion {
  readonly environment: Environment;
  /** The scenario's `sites:` and `network:` with the environment's additions. A key is absent if nothing is added. */
  readonly sections: Pick<Written, "sites" | "network">;
  /** The presets behind `modeledOutages`. */
  readonly assumptions: readonly Assumption[];
}

/** Facts about a scenario that are derived and not in its text. */
interface Subject {
  readonly nodes: number;
  readonly isStateful: boolean;
  readonly isRented: boolean;
}

/** Expands `environment:`, `changes:` and `practices:`. Whatever the scenario describes itself replaces the preset of the same kind. */
export function expandEnvironment(written: Written, subject: Subject, catalogue: Catalogue): Expansion {
  const name = written.environment ?? (subject.isRented ? "cloud" : "datacenter");
  const isModeled = written.environment !== undefined;
  const [modeled, other] = [defaultsFrom(catalogue), defaultsFrom(catalogue)];
  const defaults = isModeled ? modeled : other;
  const calibrate = (outage: DisruptionSpec) => calibrateOutage(outage, written.calibration);
  const releases = written.changes ? [calibrate(buildTypicalOutage("release", written, modeled))] : [];
  if (name === "none") {
    const environment = { ...NO_ENVIRONMENT, modeledOutages: releases };
    return { environment, sections: {}, assumptions: modeled.assumptions };
  }
  const { kinds, enclosures, sections, simulatedCauses } = listAdditions(written, subject, name);
  const outages = [
    ...kinds.map((kind) => buildTypicalOutage(kind, written, defaults)),
    ...enclosures.map((enclosure) => buildEnclosureOutage(enclosure, defaults)),
  ].map(calibrate);
  const environment: Environment = {
    name,
    isModeled,
    modeledOutages: isModeled ? [...releases, ...outages] : releases,
    otherOutages: isModeled ? [] : outages,
    simulatedCauses,
    calibration: written.calibration,
    rangeFactor: Number(other.nature("environment.rangeFactor")),
    assumptions: other.assumptions,
  };
  return { environment, sections, assumptions: modeled.assumptions };
}

/** The keys of one cluster: of a scenario, or of a service in a stack. */
type Cluster = Pick<
  Written,
  "architecture" | "state" | "sites" | "network" | "storage" | "replication" | "disruptions" | "platform"
>;

function listAdditions(written: Written, subject: Subject, name: Surroundings) {
  const { stack } = written;
  const { design } = designsFor(written.architecture);
  const services = Object.values(stack?.services ?? {});
  const clusters: readonly Cluster[] = stack ? services.filter(isCluster) : [written];
  const described = [written, ...clusters].flatMap(({ disruptions = [] }) =>
    disruptions.map(({ kind }): string => kind),
  );
  const sites = stack ? listStackSites(written, clusters) : listSites(written, design, subject.nodes, name);
  const placement = placeInEnvironment(name, sites, described);
  const takesRequests = !doesOneJob(design);
  const applies: Readonly<Record<TypicalKind, boolean>> = {
    release: takesRequests && !written.changes,
    configuration: takesRequests,
    overload: takesRequests,
    dependency: takesRequests && !services.some(({ availability }) => availability !== undefined),
    network:
      !placement.isSpread &&
      !clusters.some(({ network }) => network?.switch) &&
      !described.some((kind) => kind === "first-year" || kind === "router-failure"),
    storage: clusters.some((cluster) => hasUndescribedStorage(cluster, subject.isStateful)),
  };
  const addsPartitions = !stack && subject.isStateful && isExposedToPartitions(written, subject.nodes);
  const nested = stack ? undefined : placement.sites;
  return {
    kinds: TYPICAL_KINDS.filter((kind) => applies[kind] && !described.includes(kind)),
    enclosures: placement.enclosures,
    sections: {
      ...(nested && { sites: [...nested] }),
      ...(addsPartitions && { network: { ...written.network, partitions: [{ kind: "one" as const }] } }),
    },
    simulatedCauses: [
      ...(nested ? [name === "server-room" ? "room" : "zone"] : []),
      ...(nested && !written.sites && name === "cloud" ? ["region"] : []),
      ...(addsPartitions ? ["partition"] : []),
    ],
  };
}

/** Lists a stack's failure domains: the shared ones, or else those of the service that has the most. */
function listStackSites({ stack }: Written, clusters: readonly Cluster[]): readonly WrittenDomain[] {
  const own = clusters.map(({ sites = [] }) => sites);
  return stack?.sites ?? own.reduce((most, sites) => (sites.length > most.length ? sites : most), []);
}

/** Checks whether a cluster keeps its data on one volume or array that the scenario does not describe. */
function hasUndescribedStorage(cluster: Cluster, isStatefulByDefault: boolean): boolean {
  const { design } = designsFor(cluster.architecture);
  const isStateful = cluster.state === undefined ? isStatefulByDefault : cluster.state === "stateful";
  const hasReplicas = cluster.replication !== undefined || design.majorityDecides || spansSites(design);
  return isStateful && !hasReplicas && cluster.storage === undefined;
}

/**
 * Checks whether an undescribed partition can matter. It can in a pair, and where the scenario specifies how nodes
 * agree. Any other cluster is assumed to have a majority quorum, where partitions cost one extra failover in several
 * years.
 */
function isExposedToPartitions({ architecture, network, quorum, fencing }: Written, nodes: number): boolean {
  const { design } = designsFor(architecture);
  if (nodes < 2 || spansSites(design) || design.placesPods || doesOneJob(design)) return false;
  if (network?.partitions || network?.nic || (network?.racks?.length ?? 1) > 1) return false;
  return (nodes === 2 && design.failsOver === true) || (network ?? quorum ?? fencing) !== undefined;
}
