// Hands the Kubernetes objects of all roots to the Kubernetes importer, and adds to its services what only Terraform shows.

import { YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { withYamlEntries } from "../../../../input/configFiles/yamlTreeEdits.js";
import { groupBy, unique } from "../../../../kernel/collections.js";
import { findAddressesInVariable } from "../../../catalog/addresses.js";
import { isWorker } from "../../../catalog/serviceTraits.js";
import type { EmbeddedFile, ImportDiagnostics } from "../../../model/configValueReader.js";
import {
  type CalledAddress,
  type ConfigFinding,
  createUnmodeledService,
  type ImportedDependency,
  type ImportedService,
} from "../../../model/importedService.js";
import { addCaveat, createSettingsFix, replaceFix } from "../../../rules/findings.js";
import { kubernetesImporter } from "../../kubernetes/importer.js";
import { listAssumptions, readCount } from "../attributes.js";
import type { CloudComponent, TerraformRoot } from "../components.js";
import { nameDecidingDefault } from "../findingCaveats.js";
import { reportUnknownCount } from "../groupsToService.js";
import { getOriginalKey } from "../translatedResource.js";
import { isAddOn } from "./helmReleases.js";
import { ASSUMED_PODS, formatWorkloadName, listManifests, type TerraformManifest } from "./manifests.js";

/** A Kubernetes object. It is no service of the cloud, but its references to those are followed as if it were one. */
export interface KubernetesObject extends CloudComponent, Pick<TerraformManifest, "tree" | "count"> {}

const getKind = ({ tree }: Pick<KubernetesObject, "tree">): string => tree.get("kind").text!;
const getName = ({ tree }: Pick<KubernetesObject, "tree">): string => tree.get("metadata", "name").text ?? "";

const runsPods = (object: KubernetesObject): boolean =>
  object.tree.get("spec", "template").exists || /^(?:Pod|HelmRelease)$/.test(getKind(object));

const holdsSettings = (object: KubernetesObject): boolean => /^(?:Secret|ConfigMap)$/.test(getKind(object));

/** Whether an object's references to cloud resources can be dependencies. */
export const mayCallCloud = (object: KubernetesObject): boolean =>
  runsPods(object) || holdsSettings(object) || object.tree.get("spec", "type").text === "ExternalName";

/** Lists the objects of all roots. If their only workloads are add-ons, those are left to the cluster that they serve. */
export function listKubernetesObjects(roots: readonly TerraformRoot[], notes: ImportDiagnostics): KubernetesObject[] {
  const objects = roots.flatMap((root) =>
    listManifests(root.inventory.resources, notes).map(({ resource, tree, count }): KubernetesObject => {
      // A service is located at its object's metadata. Each gets a location of its own, by which it is recognized.
      const at = { ...resource.at };
      const metadata = new YamlConfigNode("metadata", at, new Map(tree.get("metadata").keyedEntries));
      return {
        tree: withYamlEntries(tree, [metadata]),
        count,
        service: createUnmodeledService(formatWorkloadName(resource), at, ""),
        kind: "application",
        root,
        resources: [resource],
        region: "",
        isOptional: false,
        isSpot: false,
      };
    }),
  );
  const isApplication = (object: KubernetesObject): boolean =>
    runsPods(object) &&
    getKind(object) !== "DaemonSet" &&
    !isAddOn(getName(object), object.tree.get("metadata", "namespace").text);
  return objects.some(isApplication) ? objects : objects.filter((object) => !runsPods(object));
}

/** @param taken the names of the cloud's services. */
export function embedManifests(
  objects: readonly KubernetesObject[],
  listReferences: (object: KubernetesObject) => readonly ImportedDependency[],
  taken: ReadonlySet<string>,
): EmbeddedFile {
  const byLocation = new Map(objects.map((object) => [object.service.at, object]));
  const holders = objects.filter((object) => !runsPods(object) && listReferences(object).length > 0);
  const counts = groupBy(
    objects.flatMap(({ count }) => count ?? []),
    ({ at }) => at,
  );
  const complete = (services: readonly ImportedService[]): ImportedService[] => {
    const names = chooseNames(services, byLocation, taken);
    const rename = (name: string): string => names.get(name) ?? name;
    const hasEntryPoint = services.some(({ exposedBy }) => exposedBy);
    return services.map((read) => {
      const object = byLocation.get(read.at);
      const references = [
        ...(object ? listReferences(object) : []),
        ...holders.flatMap((holder) => listReferences(holder).filter((edge) => receives(read, holder, edge))),
      ];
      const service = object ? describeInTerraform(read, object, counts) : read;
      const isFirst = !hasEntryPoint && read.stub?.isUnmodeled && references[0] && !isWorker(read);
      return {
        ...service,
        name: rename(service.name),
        dependsOn: [
          ...(service.dependsOn ?? []).map((edge) => ({
            ...edge,
            name: rename(edge.name),
            fallbacks: edge.fallbacks?.map(rename),
          })),
          ...references,
        ],
        // Without the reference, such a call would be listed as an address that leads nowhere.
        calls: service.calls?.filter((call) =>
          call.host ? !holders.some((one) => leadsThrough(call, one)) : !references.some(({ at }) => at === call.at),
        ),
        // Otherwise nothing would need the stores of a release whose pods are unknown.
        ...(isFirst && {
          exposedBy: { at: service.at, basis: { kind: "uncalled" }, origin: "no other service calls it" },
        }),
      };
    });
  };
  const documents = objects.map(({ tree }) => tree);
  return { file: objects[0]!.root.file, text: "", importer: kubernetesImporter.name, documents, complete };
}

/** Names each service after its resource, unless that name is ambiguous. Returns the new names by the old ones. */
function chooseNames(
  services: readonly ImportedService[],
  byLocation: ReadonlyMap<unknown, KubernetesObject>,
  taken: ReadonlySet<string>,
): Map<string, string> {
  const choices = services.map(({ name, at }) => {
    const object = byLocation.get(at);
    // An operator or a chart may create several services, of which only one has the object's name.
    const own = object && `/${name}`.endsWith(`/${getName(object)}`) ? object : undefined;
    return { name, own, wanted: own?.service.name ?? name };
  });
  const rivals = groupBy(choices, ({ wanted }) => wanted);
  return new Map(
    choices.map(({ name, own, wanted }) => {
      const chosen = rivals.get(wanted)!.length > 1 ? name : wanted;
      return [name, own && taken.has(chosen) ? own.resources[0]!.address : chosen];
    }),
  );
}

/** Whether a call names an ExternalName Service, or has been redirected to its target. */
const leadsThrough = ({ host = "" }: CalledAddress, object: KubernetesObject): boolean =>
  getKind(object) === "Service" &&
  (host.split(".")[0] === getName(object) || host === object.tree.get("spec", "externalName").text?.toLowerCase());

/** Whether a service gets a reference that a Secret, a ConfigMap or an ExternalName Service holds. */
function receives(
  { calls = [], program }: ImportedService,
  holder: KubernetesObject,
  edge: ImportedDependency,
): boolean {
  if (!holdsSettings(holder)) return calls.some((call) => leadsThrough(call, holder));
  const takesAny = program?.sources?.includes(`${getKind(holder)} ${getName(holder)}`) === true;
  // A plan may be one line, and lacks the keys whose values are unknown.
  if (!holder.root.isSource) return takesAny;
  const entry = ["data", "stringData"].flatMap((key) => holder.tree.get(key).entries).find(({ at }) => at === edge.at);
  const isAddress = entry && findAddressesInVariable({ key: entry.key, at: entry.at, text: undefined }).length > 0;
  return calls.some(({ at }) => at === edge.at) || (takesAny && !isAddress);
}

/**
 * Adds what was assumed to evaluate a service's resource, and writes its fixes in the user's names.
 * @param counts the numbers of pods in all objects, by location.
 */
function describeInTerraform(
  service: ImportedService,
  { resources: [resource], root, tree }: KubernetesObject,
  counts: ReadonlyMap<unknown, readonly YamlConfigNode[]>,
): ImportedService {
  const release = resource!.values.get("release");
  const isYaml = resource!.values.get("isYaml").exists || /\.ya?ml/.test(tree.get("kind").at.file);
  const translateFix = (finding: ConfigFinding): ConfigFinding => {
    const { settings, caveats = [], at } = finding;
    if (!settings || (isYaml && !release.exists)) return finding;
    const renamed = settings.map(({ name, value }) => {
      const count = counts.get(at)?.find(({ key }) => key === name);
      return { name: count ? getOriginalKey(count) : name, value };
    });
    const fix = createSettingsFix(renamed, release.exists ? ": " : " = ");
    return replaceFix(finding, caveats.reduce(addCaveat, fix));
  };
  // The templates of a chart may well have the probes, budgets and spread rules that notes ask for.
  const findings = (service.findings ?? []).filter(({ severity }) => severity !== "note" || !release.exists);
  const [count] = counts.get(service.fields["pool.replicas"]?.at) ?? [];
  const pods = count && readCount(ASSUMED_PODS, count);
  const doubt = pods && reportUnknownCount(service.name, pods, service.at);
  return {
    ...service,
    engine: service.engine ?? release.get("store").text,
    findings: [...(doubt ? [doubt] : []), ...findings].map((finding) =>
      nameDecidingDefault(root.inventory, translateFix(finding)),
    ),
    assumptions: unique([...(service.assumptions ?? []), ...(resource!.assumptions ?? []), ...listAssumptions(pods)]),
  };
}
