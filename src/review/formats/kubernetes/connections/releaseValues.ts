import type { YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { findAddressesInVariable } from "../../../catalog/addresses.js";
import { hasWord } from "../../../catalog/words.js";
import { createRouteEvidence, createVariableEvidence, type ImportEvidence } from "../../../model/evidence.js";
import type { CalledAddress } from "../../../model/importedService.js";
import { extractLeadingIdentifier } from "../../shared/replicaZonesAndFindings.js";
import type { KubernetesManifest } from "../manifests.js";

/** The most values of one release that are searched. Aliases can make a small file describe a vast tree. */
const MAX_RELEASE_VALUES = 5000;
/** The number of keys that make up the name of a value. */
const KEY_DEPTH = 3;
const ROUTE_SWITCH = /(?:^|\.)(?:ingress|(?:http)?route)(?:\.main)?\.enabled$/i;

/** Returns the namespace that a release is installed in. */
export const getTargetNamespace = ({ spec, namespace }: KubernetesManifest): string | undefined =>
  extractLeadingIdentifier(spec.get("targetNamespace").text ?? spec.get("destination", "namespace").text) ?? namespace;

/** What the values of a chart show, by the conventions that most charts follow. */
interface ReleaseClues {
  readonly calls: CalledAddress[];
  readonly secrets: (ImportEvidence & { readonly label: string })[];
  exposedBy?: ImportEvidence;
}

/**
 * Finds the addresses and Secrets in a release's values or a custom resource's spec, and whether it has an Ingress.
 * Disabled sections are skipped.
 */
export function searchReleaseValues(values: YamlConfigNode): ReleaseClues {
  const clues: ReleaseClues = { calls: [], secrets: [] };
  const queue = [{ node: values, keys: [] as string[] }];
  for (const { node, keys } of queue) {
    const { text, at } = node;
    const key = keys.join(".").slice(-100);
    if (node.get("enabled").text === "false") continue;
    if (ROUTE_SWITCH.test(key) && text === "true") clues.exposedBy ??= createRouteEvidence("ingress", at, key);
    else if (text !== undefined) {
      clues.calls.push(...findAddressesInVariable({ key, text, at }));
      if (hasWord(key, "secret")) clues.secrets.push({ label: `Secret ${text}`, ...createVariableEvidence(key, at) });
    }
    // A variable is written as `{name: DB_HOST, value: db}`.
    const variable = node.get("value").exists ? /^\w{1,100}$/.exec(node.get("name").text ?? "")?.[0] : undefined;
    const children = variable
      ? [{ node: node.get("value"), keys: [variable] }]
      : [
          ...node.items.map((item) => ({ node: item, keys })),
          ...node.entries.map((entry) => ({ node: entry, keys: [...keys, entry.key].slice(-KEY_DEPTH) })),
        ];
    for (const child of children.slice(0, MAX_RELEASE_VALUES - queue.length)) queue.push(child);
  }
  return clues;
}
