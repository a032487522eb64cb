// Translates a `helm_release` into the Kubernetes objects that its values show. Its chart is not read.

import { YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { createYamlMapping, setYamlPath, withYamlEntries } from "../../../../input/configFiles/yamlTreeEdits.js";
import { unique } from "../../../../kernel/collections.js";
import { classifyAuxiliaryRole, findIngressControllerKind } from "../../../catalog/auxiliaryRoles.js";
import { isWorker } from "../../../catalog/serviceTraits.js";
import { findStoreKind, isProduct } from "../../../catalog/storeKinds.js";
import { anyWord, toWords } from "../../../catalog/words.js";
import { mergeValues } from "../../helm/inlineValues.js";
import { createHelmRelease } from "../../helm/unmodeledRelease.js";
import { listKnownNames } from "../attributes.js";
import { listResourceSettings } from "../links/settings.js";
import type { TerraformResource } from "../parseResources.js";
import { createTranslatedResource, type TranslatedAttributes } from "../translatedResource.js";
import { formatUnknownValue } from "../valueMarkers.js";
import { formatWorkloadName, MAX_EMBEDDED_VALUES, parseEmbeddedYaml } from "./manifests.js";

/** Deeper names in `set`, and further workloads of a release, are not read. */
const MAX_KEY_DEPTH = 10;
const MAX_RELEASE_WORKLOADS = 50;

const ADD_ON = anyWord(`operator controller crds? csi driver plugin agent autoscaler ingress istio linkerd cilium calico
  tigera coredns dns secrets? vault consul argo(?:cd)? flux2? crossplane kyverno gatekeeper falco trivy nvidia gpu otel
  opentelemetry alloy fluent(?:bit|d)? cloudwatch metrics termination-handler issuers? reflector reloader longhorn rancher
  gateway-api envoy-gateway oauth2-proxy nfs storage-?class(?:es)? node-?pools? raw`);

/** Whether a chart or workload belongs to the cluster, and not to the application. */
export const isAddOn = (name: string, namespace = ""): boolean =>
  ADD_ON.test(toWords(name)) ||
  findIngressControllerKind({ name }) !== undefined ||
  classifyAuxiliaryRole({ name, namespace }) !== undefined;

/** Returns the product that a chart, a section of its values or an image is named after, if that stores data. */
function findStoreProduct(name: string): string | undefined {
  const kind = findStoreKind(name);
  return kind && isProduct(kind) && kind.family !== "cloud API" ? kind.name : undefined;
}

function readValues({ values, at }: TerraformResource): YamlConfigNode {
  const empty = createYamlMapping({ key: "values", at }, []);
  const merged = values.get("values").items.flatMap(parseEmbeddedYaml).reduce(mergeValues, empty);
  return ["set", "set_sensitive"]
    .flatMap((key) => values.get(key).items)
    .slice(0, MAX_EMBEDDED_VALUES)
    .reduce((tree, item) => {
      const path = (item.get("name").text ?? "").split(/(?<!\\)\./).slice(0, MAX_KEY_DEPTH);
      const { at: line, text } = item.get("value");
      return setYamlPath(tree, path, new YamlConfigNode(path.at(-1)!, line, text));
    }, merged);
}

interface Section {
  readonly path: readonly string[];
  readonly node: YamlConfigNode;
}

const SECTION_KEY = /^[A-Za-z][\w-]{0,62}$/;

/** Lists a chart's values and their sections, two levels deep, without those that are turned off. */
function listSections(node: YamlConfigNode, path: readonly string[] = []): Section[] {
  if (!node.isMapping || ["enabled", "deploy", "install"].some((key) => node.get(key).text === "false")) return [];
  const isLeaf = path.length === 2 || findStoreProduct(path.at(-1) ?? "") !== undefined;
  const children = isLeaf ? [] : node.entries.filter(({ key }) => SECTION_KEY.test(key) && !SCALER.test(key));
  return [{ path, node }, ...children.flatMap((child) => listSections(child, [...path, child.key]))];
}

const SCALER = /^(?:autoscaling|hpa|keda)$/;

/** Returns the keys of the value that sets a section's smallest number of pods. */
function findReplicaKeys(node: YamlConfigNode): string[] | undefined {
  const scalers = node.entries.filter((entry) => SCALER.test(entry.key) && entry.get("enabled").text === "true");
  return [
    ...scalers.flatMap(({ key }) => ["minReplicas", "minReplicaCount"].map((name) => [key, name])),
    ["replicaCount"],
    ["replicas"],
  ].find((keys) => node.get(...keys).text);
}

const hasIngress = ({ node }: Section): boolean => node.get("ingress", "enabled").text === "true";

const isPublished = (section: Section): boolean =>
  hasIngress(section) || section.node.get("service", "type").text === "LoadBalancer";

const getKey = ({ path }: Section): string => path.at(-1) ?? "";

function installsStore({ path, node }: Section): boolean {
  const isInstalled = findReplicaKeys(node) || ["deploy", "install"].some((key) => node.get(key).text === "true");
  const isSubchart = path.length === 1 && node.get("enabled").text === "true" && !node.get("host").exists;
  return findStoreProduct(path.at(-1) ?? "") !== undefined && Boolean(isInstalled || isSubchart);
}

function runsPods(section: Section): boolean {
  const keys = findReplicaKeys(section.node);
  const key = getKey(section);
  return keys !== undefined && section.node.get(...keys).text !== "0" && !findStoreProduct(key) && !isAddOn(key);
}

/** Returns values without these sections, and without those that are turned off. */
function dropSections(node: YamlConfigNode, keys: ReadonlySet<string>, depth = 0): YamlConfigNode {
  if (!node.isMapping || depth === 2) return node;
  const kept = node.entries.filter((entry) => !keys.has(entry.key) && entry.get("enabled").text !== "false");
  return createYamlMapping(
    node,
    kept.map((entry) => dropSections(entry, keys, depth + 1)),
  );
}

const isUnknown = ({ text = "" }: YamlConfigNode): boolean => /^⟦[^⟦⟧]*⟧$/.test(text);

const FRONT_SECTION = anyWord("web front-?end ui nginx proxy gateway main server app");

/**
 * Replaces the release of an application with a `kubernetes_manifest` for each object, by the conventions that most
 * charts follow: a Deployment for each section that sets a number of pods, and otherwise a release of unknown content.
 */
export function translateRelease(source: TerraformResource): TerraformResource[] {
  if (source.type !== "helm_release" || source.isData) return [source];
  const base = formatWorkloadName(source);
  const [release = toWords(base).replace(/-$/, ""), namespace] = ["name", "namespace"].map(
    (key) => listKnownNames(source.values.get(key))[0],
  );
  const chart = /[\w-]{1,100}(?=\/?$)/.exec(source.values.get("chart").text?.slice(-200) ?? "")?.[0] ?? "";
  if ([chart, release].some((text) => isAddOn(text, namespace))) return [source];
  const values = readValues(source);
  const sections = findStoreProduct(chart) ? [] : listSections(values);
  const stores = sections.filter(installsStore);
  const scaled = sections.filter(runsPods).slice(0, MAX_RELEASE_WORKLOADS);
  const serving = scaled.filter((section) => !isWorker({ name: getKey(section) }));
  const front = serving.find((one) => !getKey(one) || FRONT_SECTION.test(toWords(getKey(one)))) ?? serving[0];
  const getHost = (section: Section): string => (getKey(section) ? `${release}-${toWords(getKey(section))}` : release);
  const create = (key: string, at: YamlConfigNode["at"], attributes: TranslatedAttributes): TerraformResource =>
    createTranslatedResource({
      address: key ? `${source.address}.${key}` : source.address,
      type: "kubernetes_manifest",
      name: key ? `${base}.${key}` : base,
      syntax: "hcl",
      at,
      assumptions: source.assumptions ?? [],
      attributes: { ...attributes, release: { store: findStoreProduct(key || chart) } },
    });
  // Each part gets the values that are shared, but not those of the other parts.
  const keepOwn = (own?: Section): YamlConfigNode =>
    dropSections(values, new Set([...scaled, ...stores].filter((one) => one !== own).map(getKey)));
  const storeAddresses = stores.map((one) => new YamlConfigNode(getKey(one), one.node.at, `tcp://${getHost(one)}`));

  const describeWhole = (): TerraformResource => {
    const given = source.values.get("values");
    const manifest = createHelmRelease(source.at, {
      chart,
      repository: ["repository", "chart"].map((key) => source.values.get(key).text).join(" "),
      hasUnreadValues: [given, ...given.items].some(isUnknown),
      name: release,
      release,
      namespace,
      values: [withYamlEntries(keepOwn(), storeAddresses)],
      installer: "Helm",
    });
    return create("", source.at, { manifest });
  };
  const describeStore = (store: Section): TerraformResource => {
    const key = getKey(store);
    const name = getHost(store);
    const installation = { chart: toWords(key), name, release: name, namespace, values: [], installer: "Helm" };
    return create(key, store.node.at, { manifest: createHelmRelease(store.node.at, installation) });
  };
  const describePods = (section: Section): TerraformResource[] => {
    const key = getKey(section);
    const name = getHost(section);
    const settings = keepOwn(section);
    const path = [...section.path, ...findReplicaKeys(section.node)!];
    const replicas = values.get(...path).withKey(path.join("."));
    const variables = listResourceSettings(settings)
      .filter(({ isVariable }) => isVariable)
      .map(({ key, text, at, isSecretName }) => ({
        name: key,
        value: new YamlConfigNode("value", at, isSecretName ? formatUnknownValue("it is in a Secret") : text),
      }));
    const labels = { "app.kubernetes.io/instance": name };
    const pod = {
      // No pod has this key, so it is among the unread settings.
      templates: "unread",
      containers: [
        {
          resources: section.node.get("resources"),
          env: [...variables, ...storeAddresses.map((value) => ({ name: value.key, value }))],
        },
      ],
    };
    const route = [section, ...(section === front && !scaled.some(isPublished) ? sections : [])].find(isPublished);
    const hosts = unique([name, ...(section === front ? [release, `${release}-${toWords(chart)}`] : [])]);
    const at = key ? replicas.at : source.at;
    const describe = (kind: string, objectName: string, spec: TranslatedAttributes, more?: TranslatedAttributes) =>
      create(key, at, { manifest: { kind, metadata: { name: objectName, namespace }, spec }, ...more });
    const ingress = route && hasIngress(route) && route.node.get("ingress");
    const backend = ingress && { service: { name: new YamlConfigNode("name", ingress.get("enabled").at, name) } };
    return [
      describe("Deployment", name, { replicas, template: { metadata: { labels }, spec: pod } }, { settings }),
      ...(serving.includes(section) ? hosts : []).map((host) =>
        describe("Service", host, { selector: labels, type: route?.node.get("service", "type") }),
      ),
      ...(ingress && backend
        ? [describe("Ingress", name, { ingressClassName: ingress.get("className"), defaultBackend: backend })]
        : []),
    ];
  };
  return [...(front ? [] : [describeWhole()]), ...scaled.flatMap(describePods), ...stores.map(describeStore)];
}
