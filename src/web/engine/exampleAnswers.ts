// A full build runs this module, so that Compare, Decide and Buy show their examples without waiting for the engine.
import { serializeAnswers, toKey } from "../exampleAnswers.js";
import { CLUSTER_EXAMPLE_FILES, EXAMPLE_TABLES_KEY, nameTables } from "../forms/exampleTables.js";
import { COMPARE_EXAMPLE, INVENTORY_EXAMPLE, RPO, SERVICE_EXAMPLE } from "../forms/jobFields.js";
import { answerInventoryPurchase } from "./jobs/buy.js";
import { answerComparison } from "./jobs/compare.js";
import { answerService, extendMap, findServiceCaveats, judgeService } from "./jobs/decide.js";
import { readTables } from "./jobs/readTables.js";

/** Computes the answers, by the keys under which the tabs look for them, as JSON. */
export async function computeExampleAnswers(): Promise<string> {
  const service = { form: SERVICE_EXAMPLE };
  let map = extendMap(service, RPO.name);
  while (map.flat().includes(undefined)) map = extendMap(service, RPO.name);
  const tables = await readTables(CLUSTER_EXAMPLE_FILES, ["inventory", "quotes"]);
  const names = nameTables(CLUSTER_EXAMPLE_FILES);
  return serializeAnswers({
    [toKey("compare", COMPARE_EXAMPLE, undefined)]: answerComparison(COMPARE_EXAMPLE),
    [toKey("verdict", SERVICE_EXAMPLE, undefined)]: judgeService(service),
    [toKey("reasons", SERVICE_EXAMPLE, undefined)]: answerService(service),
    [toKey("caveats", SERVICE_EXAMPLE, undefined)]: findServiceCaveats(service),
    [toKey("map", { ...SERVICE_EXAMPLE, rto: "", rpo: "" }, undefined)]: map,
    [toKey("buy tables", {}, EXAMPLE_TABLES_KEY)]: { key: EXAMPLE_TABLES_KEY, tables, names },
    [toKey("inventory", INVENTORY_EXAMPLE, EXAMPLE_TABLES_KEY, "", "cheapest")]: answerInventoryPurchase({
      ...{ form: INVENTORY_EXAMPLE, tables, names },
      ...{ cluster: "", model: "cheapest" },
    }),
  });
}
