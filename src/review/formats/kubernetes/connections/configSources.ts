import type { LocatedConfigEntry } from "../../../../input/configFiles/configFileText.js";
import type { YamlConfigNode } from "../../../../input/configFiles/yamlConfigTree.js";
import { undefinedIfThrows } from "../../../../kernel/undefinedIfThrows.js";
import { EXAMPLE_SECRET, type KubernetesManifest, UNREAD_ENV_FILE } from "../manifests.js";
import { NamespacedIndex } from "./namespacedIndex.js";

/** A key of a ConfigMap or Secret. Its text is undefined if it is encrypted or comes from a secret store. */
export interface ConfigEntry extends LocatedConfigEntry {
  /** Whether the lines of the text are not lines of the file, as in base64. */
  readonly isEncoded?: boolean;
}

/** A ConfigMap or Secret. */
export interface ConfigSource {
  /** Tells it from one of the same name in another namespace. */
  readonly id: string;
  readonly entries: ReadonlyMap<string, ConfigEntry>;
  /** False if a controller or a missing env file adds keys that the files do not list. */
  readonly isComplete: boolean;
}

const hide = ({ key, at }: Pick<LocatedConfigEntry, "key" | "at">): ConfigEntry => ({ key, at, text: undefined });

/** An empty value in a Secret is filled in at deployment, and SOPS writes `ENC[…]`. */
const readPlainSecret = (entry: ConfigEntry): ConfigEntry =>
  entry.text && !entry.text.startsWith("ENC[") ? entry : hide(entry);

function decodeSecret({ key, at, text = "" }: YamlConfigNode): ConfigEntry {
  const decoded = undefinedIfThrows(() =>
    new TextDecoder().decode(Uint8Array.from(atob(text), (byte) => byte.charCodeAt(0))),
  );
  // Keys and random bytes are not UTF-8, or hold control characters.
  const isText = decoded && !/[^\t\n\r -~\u00a0-\ufffc]/.test(decoded.slice(0, 40));
  // A generated Secret's key is located in the file that it came from.
  const isEncoded = !(at.file.endsWith(key) && at.line === 1);
  return isText ? readPlainSecret({ key, at, text: decoded, isEncoded }) : hide({ key, at });
}

function listEntries({ kind, tree, spec }: KubernetesManifest): readonly ConfigEntry[] | undefined {
  if (kind === "ConfigMap") return tree.get("data").entries;
  if (kind === "Secret")
    return [...tree.get("data").entries.map(decodeSecret), ...tree.get("stringData").entries.map(readPlainSecret)];
  if (kind === EXAMPLE_SECRET) return [...tree.get("data").entries, ...tree.get("stringData").entries].map(hide);
  if (kind === "SealedSecret") return spec.get("encryptedData").entries.map(hide);
  if (kind !== "ExternalSecret") return undefined;
  const templated = spec.get("target", "template", "data").entries;
  const keys = spec.get("data").items.map((item) => item.get("secretKey"));
  return templated.length > 0 ? templated : keys.map(({ text = "", at }) => hide({ key: text, at }));
}

/** Indexes ConfigMaps and Secrets under "ConfigMap NAME" and "Secret NAME". Sealed and external Secrets are among them. */
export function indexConfigSources(manifests: readonly KubernetesManifest[]): NamespacedIndex<ConfigSource> {
  const index = new NamespacedIndex<ConfigSource>();
  const isExample = ({ kind }: KubernetesManifest): number => Number(kind === EXAMPLE_SECRET);
  const labels = new Set<string>();
  for (const manifest of manifests.toSorted((a, b) => isExample(a) - isExample(b))) {
    const entries = listEntries(manifest);
    if (!entries) continue;
    const { kind, name, namespace, spec, tree } = manifest;
    const label = kind === "ConfigMap" ? `ConfigMap ${name}` : `Secret ${spec.get("target", "name").text ?? name}`;
    if (isExample(manifest) && labels.has(label)) continue;
    labels.add(label);
    index.add(namespace, label, {
      id: `${namespace ?? ""}/${label}`,
      entries: new Map(entries.map((entry) => [entry.key, entry])),
      isComplete: !isExample(manifest) && !spec.get("dataFrom").exists && !tree.get(UNREAD_ENV_FILE).exists,
    });
  }
  return index;
}
