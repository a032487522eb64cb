import { firstExistingConfigNode, type YamlConfigNode } from "../../input/configFiles/yamlConfigTree.js";

/**
 * Picks the limit on instances that takes effect, of those of a Cloud Run revision and its service. A value of 0 sets none.
 * @param bound "min" or "max".
 */
export function pickStricterLimit(bound: string, revision: YamlConfigNode, service: YamlConfigNode): YamlConfigNode {
  const [own, shared] = [Number(revision.text), Number(service.text)];
  const isStricter = shared > 0 && (bound === "min" ? shared > own : own === 0 || shared < own);
  return isStricter ? service : firstExistingConfigNode(revision, service);
}
