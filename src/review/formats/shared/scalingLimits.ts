import { firstExistingConfigNode, type YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";

/**
 * Returns the stricter of a Cloud Run revision's instance limit and its service's. A value of 0 means no limit.
 * @param bound "min" or "max".
 */
export function pickStricterLimit(bound: string, revision: YamlConfigNode, service: YamlConfigNode): YamlConfigNode {
  const own = Number(revision.text);
  const shared = Number(service.text);
  const isStricter = shared > 0 && (bound === "min" ? shared > own : own === 0 || shared < own);
  return isStricter ? service : firstExistingConfigNode(revision, service);
}
