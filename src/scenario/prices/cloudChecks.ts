import { type Finding, type PathPart, quote } from "../../input/diagnostics/problem.js";
import type { Catalogue } from "../../input/presets/presets.js";
import { platformNamed } from "../../platforms/registry.js";
import type { Written } from "../schema.js";
import { listOf, priceListName } from "./prices.js";

const CLOUD = "cloud";

/** Finds the parts of a scenario that require a cloud although `constraints.cloud` is false. */
export function cloudFindings(written: Written, catalogue: Catalogue): Finding[] {
  const { platforms = [], repairContracts = [], cloud } = written.needs?.constraints ?? {};
  if (cloud !== false) return [];
  const isRented = (contract: string) => listOf(catalogue, contract) === CLOUD;
  const takes = (path: readonly PathPart[], name: string, suggestion?: string): Finding => {
    return { path, message: `${quote(name)} takes a cloud, and the constraints say cloud: false`, suggestion };
  };
  const { prices = "", repairContract = "", platform, autoscaling } = written;
  const constraint = (list: string, i: number) => ["needs", "constraints", list, i];
  return [
    ...(priceListName(prices) === CLOUD ? [takes(["prices"], CLOUD, "own-hardware")] : []),
    ...(written.needs?.prices ?? []).flatMap((list, i) =>
      priceListName(list) === CLOUD ? [takes(["needs", "prices", i], CLOUD)] : [],
    ),
    ...(isRented(repairContract) ? [takes(["repairContract"], repairContract, "spare-on-shelf")] : []),
    ...(platform && platformNamed(platform.name).isProvided ? [takes(["platform", "name"], platform.name)] : []),
    ...(autoscaling ? [{ ...takes(["autoscaling"], "autoscaling"), at: "key" as const }] : []),
    ...platforms.flatMap((name, i) =>
      platformNamed(name).isProvided ? [takes(constraint("platforms", i), name)] : [],
    ),
    ...repairContracts.flatMap((name, i) => (isRented(name) ? [takes(constraint("repairContracts", i), name)] : [])),
  ];
}
