import { findStoreKind } from "../../../catalog/storeKinds.js";
import { anyWord, toWords } from "../../../catalog/words.js";
import type { CloudComponent } from "../components.js";
import { explainUnknownValue } from "../valueMarkers.js";
import { LAUNCH_SETTINGS } from "./linkRules.js";
import type { ServiceGraph } from "./serviceGraph.js";

/** Variables that tell an application where to load more settings from. */
const MORE_SETTINGS = anyWord(
  "config(?:uration)? settings profiles? ssm param(?:eter)?s? secrets secret-(?:arn|id|name) vault",
);
const ADDRESS = anyWord("ur[il]s? hosts? endpoints? addr(?:ess)? conn(?:ection)? dsn env");

/** Whether the whole environment of an ECS service is in the files, and nothing in it can mean this database or cache. */
export function lacksSettingFor(from: CloudComponent, store: CloudComponent, graph: ServiceGraph): boolean {
  const task = graph.listMembersWith(from, LAUNCH_SETTINGS).find(({ type }) => type === "aws_ecs_task_definition");
  if (!task || (store.kind !== "database" && store.kind !== "cache")) return false;
  const settings = graph.links.listSettings(task).filter(({ path }) => path[0] === "container_definitions");
  // A cache often serves as a message broker.
  const families = store.kind === "cache" ? /cache|broker/ : /database|search/;
  return (
    settings.some(({ key }) => key === "image") &&
    !/environment_?files/i.test(
      `${task.values.get("container_definitions").text} ${settings.map(({ path }) => path)}`,
    ) &&
    !settings.some(({ key, text, isVariable, isSecretName }) => {
      if (!isVariable)
        return (
          /^(?:environment|secrets|container_definitions)$/i.test(key) ||
          families.test(findStoreKind(text)?.family ?? "")
        );
      const kind = findStoreKind(key) ?? findStoreKind(text);
      if (kind) return families.test(kind.family);
      const isHidden = isSecretName || explainUnknownValue(text) !== undefined;
      return MORE_SETTINGS.test(toWords(key)) || (isHidden && ADDRESS.test(toWords(key)));
    })
  );
}
