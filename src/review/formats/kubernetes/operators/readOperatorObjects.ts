import { flattenAndDropFalsy, formatCountWithNoun } from "../../../../input/format/wordingHelpers.js";
import { groupBy } from "../../../../kernel/collections.js";
import { classifyContainerImage } from "../../../catalog/classifyContainerImage.js";
import type { ImportDiagnostics } from "../../../model/configValueReader.js";
import type { ConfigFinding, ImportedService } from "../../../model/importedService.js";
import type { RuleCode } from "../../../model/rules.js";
import { extractLeadingIdentifier } from "../../shared/replicaZonesAndFindings.js";
import type { KubernetesManifest } from "../manifests.js";
import { type ManifestIndex, nameAmongNamesakes } from "../manifests.js";
import { buildStoreWorkloads } from "../stateful/buildStores.js";
import type { ResolvedWorkload } from "../stateful/dataStore.js";
import type { StoreMember } from "../stateful/detectStore.js";
import { listUnreadSections } from "../unreadSettings.js";
import { buildOperatedWorkload } from "./operatedPods.js";
import type { OperatedStore, Operator } from "./operator.js";
import { OPERATORS_BY_KIND } from "./registry.js";
import { createCustomResourceService, getApiGroup, looksLikeService } from "./unknownResources.js";

interface OperatorObjects {
  readonly workloads: ResolvedWorkload[];
  readonly unmodeled: ImportedService[];
  /** The objects that these stand for. */
  readonly read: KubernetesManifest[];
}

/**
 * Turns the objects of known operators into workloads, and other custom resources that look like services into
 * unmodeled ones.
 * @param taken the names of the other workloads.
 */
export function readOperatorObjects(
  manifests: readonly KubernetesManifest[],
  taken: ReadonlySet<string>,
  index: ManifestIndex,
  notes: ImportDiagnostics,
): OperatorObjects {
  const findOperator = (object: KubernetesManifest) => OPERATORS_BY_KIND.get(`${getApiGroup(object)}/${object.kind}`);
  const objects = manifests.filter((object) => findOperator(object) || looksLikeService(object));
  const byName = groupBy(objects, ({ name }) => name);
  const getName = (object: KubernetesManifest) =>
    nameAmongNamesakes(object, byName.get(object.name) ?? [], taken.has(object.name));
  const results = objects.map((object) => {
    const operator = findOperator(object);
    const stores = operator ? readStores(operator, object, index) : [];
    const workloads = stores.flatMap((store) =>
      buildWorkloads(store, { object, operator: operator!, getName, index, notes }),
    );
    return { object, workloads, parts: stores.flatMap(({ parts = [] }) => parts) };
  });
  const workloads = results.flatMap((result) => result.workloads);
  const parts = new Set(results.flatMap((result) => result.parts));
  return {
    workloads,
    unmodeled: results
      .filter((result) => result.workloads.length === 0 && !parts.has(result.object))
      .map(({ object }) => createCustomResourceService(object, getName(object))),
    // With nothing to model, the error message lists the objects that were not read.
    read: taken.size + workloads.length > 0 ? [...objects, ...parts] : [],
  };
}

/** Reads the stores of an object, and gives the main one the object's unread sections. */
function readStores({ read, knownKeys }: Operator, object: KubernetesManifest, index: ManifestIndex): OperatedStore[] {
  const [main, ...others] = read(object, index);
  if (!main) return [];
  const unreadSettings = [
    ...(main.unreadSettings ?? []),
    ...(knownKeys ? listUnreadSections(object.spec, knownKeys) : []),
    // A proxy without pods is no service, so its clients seem to reach the store directly.
    ...others.flatMap(({ pods }) => pods.map(({ count }) => count)).filter(({ text }) => text === "0"),
  ];
  return [{ ...main, unreadSettings }, ...others];
}

interface ObjectContext {
  readonly object: KubernetesManifest;
  readonly operator: Operator;
  readonly index: ManifestIndex;
  readonly notes: ImportDiagnostics;
  getName(object: KubernetesManifest): string;
}

/** Findings about what the operator takes care of, or what its object gives no means to change. */
const OPERATED_CODES: readonly RuleCode[] = ["no-probe", "stays-on-lost-node"];

function buildWorkloads(store: OperatedStore, context: ObjectContext): ResolvedWorkload[] {
  const { object, operator, getName, index, notes } = context;
  const { product, type, needs, serviceNames, secretNames, fixes } = store;
  const name = getName(object) + (store.suffix ?? "");
  const members = store.pods.flatMap((pods) => {
    const { holdsData = true, votes = false, isReplica = false, config = { entries: [], files: [] } } = pods;
    const built = buildOperatedWorkload(object, store, pods, index, notes);
    const workload = { ...built, name: name + (extractLeadingIdentifier(pods.suffix) ?? "") };
    const software = { ...classifyContainerImage(product), ...(type === "ceph" && { name: type }) };
    const member = { workload, container: workload.container, software, config, holdsData, votes, isReplica };
    return workload.replicas.value > 0 ? [{ ...member, product: product ?? "other" } satisfies StoreMember] : [];
  });
  const [first, ...others] = members.toSorted((a, b) => Number(b.holdsData) - Number(a.holdsData));
  if (!first) return [];
  const summary = `${store.title ?? operator.name} with ${formatCountWithNoun(first.workload.replicas.value, "pod")}`;
  const workloads: ResolvedWorkload[] = product
    ? buildStoreWorkloads({ name, type, members: [first, ...others], operator: operator.name }, notes)
    : [{ ...first.workload, store: { summary, engine: undefined, findings: [], members: [] } }];
  const target = needs?.suffix ? object : needs?.object;
  const needed = needs &&
    target && {
      name: getName(target) + (needs.suffix ?? ""),
      at: needs.by.at,
      basis: { kind: "member" } as const,
      origin: object.kind,
    };
  const own = flattenAndDropFalsy<ConfigFinding>(...(store.findings ?? []));
  return workloads.map((workload, i) => {
    const { findings, members: parts, waivedCodes = [], unreadSettings = [] } = workload.store!;
    const common = {
      ...workload.store!,
      members: [],
      operatedPods: parts,
      unreadSettings: [...unreadSettings, ...(store.unreadSettings ?? [])],
      fixes,
      waivedCodes: flattenAndDropFalsy<RuleCode>(waivedCodes, OPERATED_CODES, !store.nameLabel && "no-budget"),
    };
    if (i > 0) return { ...workload, store: common };
    return {
      ...workload,
      store: { ...common, serviceNames, secretNames, findings: mergeFindings(findings, own) },
      dependsOn: flattenAndDropFalsy(workload.dependsOn, needed),
    };
  });
}

/** An operator's finding rewords the general one of the same code, and keeps its effect. */
const mergeFindings = (general: readonly ConfigFinding[], own: readonly ConfigFinding[]): ConfigFinding[] => [
  ...general.map((finding) => ({ ...finding, ...own.find(({ code }) => code === finding.code) })),
  ...own.filter(({ code }) => !general.some((finding) => finding.code === code)),
];
