import type { ImportedTextFile } from "../../../input/configFiles/configFileText.js";
import { firstExistingConfigNode, parseYamlConfigDocuments } from "../../../input/configFiles/yamlConfigTree.js";
import { undefinedIfThrows } from "../../../kernel/undefinedIfThrows.js";

/** The fault that matches an experiment's kind and action, and whether it ends after the experiment's duration. */
const FAULTS: readonly (readonly [experiment: RegExp, fault: string, isTemporary?: true])[] = [
  [/^PodChaos /, "kill"],
  [/^NetworkChaos (?:partition|loss)$/, "partition", true],
  [/^IOChaos latency$/, "diskSlow", true],
  [/^IOChaos fault$/, "diskLoss"],
  [/^(?:AWS|GCP|Azure)Chaos (?:ec2|node|vm)-/, "hostLoss"],
];

/** Names the drill that simulates the first experiment of a Chaos Mesh file. */
export function adviseOnChaosExperiment(source: ImportedTextFile): string {
  const [tree] = undefinedIfThrows(() => parseYamlConfigDocuments(source)) ?? [];
  const outer = tree?.get("spec");
  // A Schedule holds its experiment under a key such as podChaos.
  const spec = outer?.entries.find(({ key }) => key.endsWith("Chaos")) ?? outer;
  const kind = tree && firstExistingConfigNode(tree.get("spec", "type"), tree.get("kind")).text;
  const [, fault, isTemporary] = FAULTS.find(([pattern]) => pattern.test(`${kind} ${spec?.get("action").text}`)) ?? [];
  if (!spec || !fault)
    return "No simulated fault matches it, but `hasim drill --platform kubernetes --fault freeze` shows what happens when a pod stops answering.";
  const duration = spec.get("duration").text ?? "";
  const lasts = isTemporary && /^[1-9]\d{0,4}[smh]$/.test(duration) ? ` --for ${duration.replace("m", "min")}` : "";
  const { key, text } = spec.get("selector", "labelSelectors").entries.at(-1) ?? {};
  const label = `${key}=${text}`;
  const target =
    text && /^[\w./-]{1,317}=[\w.-]{1,63}$/.test(label)
      ? `the workload labeled ${label}`
      : "the workload that it selects";
  return `Simulate it with \`hasim drill FILE --fault ${fault}${lasts}\`, where FILE is the manifest of ${target}.`;
}
