import { parseYamlConfigDocuments, YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import {
  createYamlMapping,
  createYamlScalar,
  mapYamlChildren,
  measureYamlTree,
  relocateYamlTree,
  setYamlPath,
  withYamlEntries,
} from "../../../../input/configFiles/yamlTreeEdits.js";
import { unique } from "../../../../kernel/collections.js";
import { undefinedIfThrows } from "../../../../kernel/undefinedIfThrows.js";
import { classifyAuxiliaryRole, findIngressControllerKind } from "../../../catalog/auxiliaryRoles.js";
import { isWorker } from "../../../catalog/serviceTraits.js";
import { findStoreKind, isProduct } from "../../../catalog/storeKinds.js";
import { anyWord, toWords } from "../../../catalog/words.js";
import { mergeValues } from "../../helm/unmodeledRelease.js";
import { listKnownNames } from "../attributes.js";
import type { TerraformResource } from "../parseResources.js";
import type { DeclaredWorkload } from "./workload.js";

/** Larger or deeper values of a release are not read. */
const MAX_RELEASE_VALUES = 5000;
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
export function findStoreProduct(name: string): string | undefined {
  const kind = findStoreKind(name);
  return kind && isProduct(kind) && kind.family !== "cloud API" ? kind.name : undefined;
}

/** Parses YAML in a string, such as one item of `values`. Markers are hidden from the YAML parser, because they may hold quotes and colons. */
export function parseEmbeddedYaml({ text = "", at }: YamlConfigNode): YamlConfigNode[] {
  const markers: string[] = [];
  const plain = text.replace(/⟦[^⟦⟧]*⟧/g, (marker) => `⟦${markers.push(marker.replaceAll("\\", "")) - 1}⟧`);
  const [tree] = undefinedIfThrows(() => parseYamlConfigDocuments({ file: at.file, text: plain })) ?? [];
  if (!tree?.isMapping || measureYamlTree(tree, MAX_RELEASE_VALUES) > MAX_RELEASE_VALUES) return [];
  const restore = (node: YamlConfigNode): YamlConfigNode =>
    node.text === undefined
      ? mapYamlChildren(node, restore)
      : createYamlScalar(
          node,
          node.text.replace(/⟦(\d+)⟧/g, (_, i) => markers[Number(i)] ?? ""),
        );
  // The text is a whole file, the result of `yamlencode`, or a heredoc that starts on the next line.
  const isFile = !/\.(?:tf|tofu|hcl)$/.test(at.file);
  const isEncoded = /^["{]/.test(text);
  const locate = (line: number): number => (isFile ? line : isEncoded ? at.line : at.line + line);
  return [relocateYamlTree(restore(tree), ({ line }) => ({ ...at, line: locate(line) }))];
}

function readValues({ values, at }: TerraformResource): YamlConfigNode {
  const empty = createYamlMapping({ key: "values", at }, []);
  const merged = values.get("values").items.flatMap(parseEmbeddedYaml).reduce(mergeValues, empty);
  return ["set", "set_sensitive"]
    .flatMap((key) => values.get(key).items)
    .slice(0, MAX_RELEASE_VALUES)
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

function findRoute({ node, path }: Section): DeclaredWorkload["route"] {
  const [ingress, type] = [node.get("ingress"), node.get("service", "type")];
  const describe = (key: string): string => [...path, key].join(".");
  if (ingress.get("enabled").text !== "true")
    return type.text === "LoadBalancer" ? { at: type.at, origin: describe("service.type") } : undefined;
  const isAlb =
    ["className", "ingressClassName"].some((key) => ingress.get(key).text === "alb") ||
    ingress.get("annotations").entries.some(({ key }) => key.startsWith("alb.ingress."));
  return { at: ingress.get("enabled").at, origin: describe("ingress.enabled"), isAlb };
}

const FRONT_SECTION = anyWord("web front-?end ui nginx proxy gateway main server app");

/** Lists the workloads that a release's values show, by the conventions that most charts follow. An add-on has none. */
export function listReleaseWorkloads(source: TerraformResource): DeclaredWorkload[] {
  const [name = "", namespace] = ["name", "namespace"].map((key) => listKnownNames(source.values.get(key))[0]);
  const chart = /[\w-]{1,100}(?=\/?$)/.exec(source.values.get("chart").text?.slice(-200) ?? "")?.[0] ?? "";
  if ([chart, name].some((text) => isAddOn(text, namespace))) return [];
  const settings = readValues(source);
  const whole = { source, label: "a Helm release", settings, hosts: name ? [name, `${name}-${toWords(chart)}`] : [] };
  const store = findStoreProduct(chart);
  if (store) return [{ ...whole, store }];
  const sections = listSections(settings);
  const stores = sections.flatMap(({ path, node }) => {
    const product = findStoreProduct(path.at(-1) ?? "");
    const isInstalled = findReplicaKeys(node) || ["deploy", "install"].some((key) => node.get(key).text === "true");
    const isSubchart = path.length === 1 && node.get("enabled").text === "true" && !node.get("host").exists;
    return product && (isInstalled || isSubchart)
      ? { source, section: path.at(-1), label: "part of a Helm release", settings: node, store: product }
      : [];
  });
  const scaled = sections.flatMap(({ path, node }) => {
    const [keys, section] = [findReplicaKeys(node), path.at(-1)];
    if (!keys || node.get(...keys).text === "0") return [];
    if (section && (findStoreProduct(section) || isAddOn(section))) return [];
    const fix = `Set \`${[...path, ...keys].join(".")}\` to 2 in the chart's values.`;
    const hosts = name && section ? [`${name}-${toWords(section)}`] : [];
    return { ...whole, section, hosts, replicas: node.get(...keys), fix, route: findRoute({ path, node }) };
  });
  const serving = scaled.filter(({ section = "" }) => !isWorker({ name: section }));
  const front: DeclaredWorkload =
    serving.find(({ section }) => !section || FRONT_SECTION.test(toWords(section))) ?? serving[0] ?? whole;
  const route = front.route ?? (scaled.some((one) => one.route) ? undefined : sections.map(findRoute).find(Boolean));
  // Each workload gets the values that are shared, but not those of the others.
  const keepOwn = (workload: DeclaredWorkload): DeclaredWorkload => {
    const others = new Set(
      [...scaled, ...stores].flatMap(({ section }) => (section === workload.section ? [] : section)),
    );
    const prune = (node: YamlConfigNode, depth: number): YamlConfigNode => {
      if (!node.isMapping || depth === 2) return node;
      const kept = node.entries.filter((entry) => !others.has(entry.key) && entry.get("enabled").text !== "false");
      return withYamlEntries(
        createYamlMapping(node, []),
        kept.map((entry) => prune(entry, depth + 1)),
      );
    };
    return { ...workload, settings: prune(settings, 0) };
  };
  const others = scaled.filter((workload) => workload !== front);
  return [
    ...[{ ...front, route, hosts: unique([...whole.hosts, ...(front.hosts ?? [])]) }, ...others]
      .slice(0, MAX_RELEASE_WORKLOADS)
      .map(keepOwn),
    ...stores,
  ];
}
