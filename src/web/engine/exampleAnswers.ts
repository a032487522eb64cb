// A full build runs this module, so that Compare, Decide and Buy show their examples without waiting for the engine.
import { serializeAnswers, toKey } from "../exampleAnswers.js";
import { RPO } from "../forms/jobFields.js";
import { findUsedTables } from "../forms/usedTables.js";
import { answerPurchase } from "./jobs/buy.js";
import { answerComparison } from "./jobs/compare.js";
import { answerService, extendMap, findServiceCaveats, judgeService } from "./jobs/decide.js";
import { showQuestion } from "./question/showQuestion.js";
import { readTables } from "./tables/readTables.js";

/** Computes the answers, by the keys under which the tabs look for them, as JSON. */
export async function computeExampleAnswers(): Promise<string> {
  const compared = showQuestion("", "compare");
  const service = showQuestion("", "decide");
  const bought = showQuestion("", "buy");
  let map = extendMap(service.text, RPO.name);
  while (map.flat().includes(undefined)) map = extendMap(service.text, RPO.name);
  const { key, named, files } = findUsedTables(bought, []);
  const read = await readTables(named, files, bought.choices);
  return serializeAnswers({
    [toKey("shown", "", "compare")]: compared,
    [toKey("shown", "", "decide")]: service,
    [toKey("shown", "", "buy")]: bought,
    [toKey("architectures", compared.text)]: answerComparison(compared.text, "architectures", "charts"),
    [toKey("verdict", service.text)]: judgeService(service.text),
    [toKey("reasons", service.text)]: answerService(service.text),
    [toKey("caveats", service.text)]: findServiceCaveats(service.text),
    [toKey("map", service.mapKey)]: map,
    [key]: read,
    [toKey("inventory", bought.text, key)]: answerPurchase(bought.text, "inventory", read.tables),
  });
}
