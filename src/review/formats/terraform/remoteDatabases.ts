import { firstExistingConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { createFix, readChoice, readCount, readInstanceType } from "./attributes.js";
import { countNodesWithStandby, SYNC_REPLICATION_FIELDS, type TerraformMachineGroup } from "./machineGroup.js";
import type { TerraformInventory, TerraformResource } from "./parseResources.js";
import { guessModuleKind } from "./remoteModules.js";

/** Products by the words of a module's source, its engine and the names of its inputs. The first match wins. */
const PRODUCTS: readonly (readonly [words: RegExp, label: string, zonal: string, redundant?: string])[] = [
  [/\baurora\b/, "Aurora", "aws-aurora"],
  [/\b(?:rds|multi_az)\b/, "RDS", "aws-rds", "aws-rds-multi-az"],
  [/^(?=.*postgres).*\bresource_group/, "Azure flexible server", "azure-postgresql", "azure-postgresql-ha"],
  [/^(?=.*mysql).*\bresource_group/, "Azure flexible server", "azure-mysql", "azure-mysql-ha"],
  [/\b(?:cloud-?sql|project_id)\b/, "Cloud SQL", "gcp-cloud-sql", "gcp-cloud-sql-ha"],
];

const INSTANCE_COUNT = /^(?:instances|(?:aurora_|db_)?instances?_count|(?:num|number_of)_instances|cluster_size)$/;
const STANDBY_SWITCH = /^(?:enable_)?(?:multi_az|multi_availability_zones?|high_availability)(?:_enabled)?$/;

/** Reads a remote module whose name shows that it is a SQL database, if its inputs say how many instances it has. */
export function readDatabaseModule(
  module: TerraformResource,
  inventory: TerraformInventory,
): TerraformMachineGroup | undefined {
  const guess = module.translatedFrom ? undefined : guessModuleKind(module, inventory);
  if (guess?.kind !== "database" || /dynamo|mongo|document|cosmos|search|proxy|replica/.test(guess.words))
    return undefined;
  const { values } = module;
  const words = [guess.words, values.get("engine").text?.slice(0, 40), ...values.keyedEntries.map(([key]) => key)];
  const product = PRODUCTS.find(([pattern]) => pattern.test(words.join(" ")));
  const [count, flag] = [INSTANCE_COUNT, STANDBY_SWITCH].map((pattern) =>
    values.entries.find(({ key, text }) => text && pattern.test(key)),
  );
  const standby = flag && readChoice(flag, "false");
  const hasStandby = standby?.value === "true";
  const counted = count && readCount(2, count);
  const isCounted = counted && !(hasStandby && counted.value === 1);
  const isSwitch = standby && (hasStandby || standby.value === "false");
  const nodes = isCounted ? counted : isSwitch && countNodesWithStandby(standby, hasStandby);
  if (!product || !nodes) return undefined;
  const [, label, zonal, redundant = zonal] = product;
  return {
    label,
    role: "database",
    engine: guess.words,
    nodes,
    zones: [],
    size: readInstanceType(firstExistingConfigNode(values.get("instance_class"), values.get("instance_type"))),
    managed: { zonal, redundant },
    assumed: [`${module.address} is ${label}, judging by the name and the inputs of its remote module`],
    fix: createFix(module, isCounted ? { [count.key]: 2 } : { [flag!.key]: true }),
    failover: SYNC_REPLICATION_FIELDS,
  };
}
