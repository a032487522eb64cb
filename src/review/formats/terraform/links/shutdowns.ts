import { toWords } from "../../../catalog/words.js";
import type { ImportDiagnostics } from "../../../model/configValueReader.js";
import { formatDistinctNames } from "../../../model/listHelpers.js";
import { getAttribute, getResourceName } from "../attributes.js";
import type { CloudComponent } from "../components.js";
import type { TerraformResource } from "../parseResources.js";
import type { ServiceGraph } from "./serviceGraph.js";

const SCALING_SCHEDULE = /^aws_(?:appautoscaling_scheduled_action|autoscaling_schedule)$/;
const SCHEDULER = "aws_scheduler_schedule";
const ZERO_SIZE = /^(?:desired-(?:count|capacity)|max-(?:capacity|size)) 0$/;
/** The calls of AWS APIs that EventBridge Scheduler makes to stop something. */
const STOP_CALL = /:aws-sdk:\w+:stop|"Desired(?:Count|Capacity)": ?0\b/;

/** Names the schedules that stop a needed service or scale it to 0. */
export function noteShutdowns(kept: readonly CloudComponent[], graph: ServiceGraph, notes: ImportDiagnostics): void {
  const needed = new Set(
    kept.flatMap(({ service }) =>
      !service.auxiliaryRole && (service.design || service.standalone) ? service.name : [],
    ),
  );
  const stops = (one: TerraformResource): boolean =>
    STOP_CALL.test(
      `${getAttribute(one.values, "target", "arn").text} ${getAttribute(one.values, "target", "input").text}`,
    ) || graph.links.listSettings(one).some(({ key, text }) => ZERO_SIZE.test(`${toWords(key)} ${text}`));
  let other: TerraformResource | undefined;
  for (const one of graph.links.resources) {
    const isScaling = SCALING_SCHEDULE.test(one.type);
    if (!isScaling && one.type !== SCHEDULER) continue;
    const routes = stops(one) ? graph.findRoutes([one], [/^aws_appautoscaling_target$/]) : [];
    const names = formatDistinctNames(routes.map(({ to }) => to.service.name).filter((name) => needed.has(name)));
    if (names)
      notes.omit(
        one.at,
        `The scheduled shutdown of ${names} by ${getResourceName(one)}. The hours for which that lasts are not counted as downtime.`,
      );
    else if (isScaling) other ??= one;
  }
  if (other)
    notes.omit(other.at, "Scheduled scaling. Time for which it leaves no instance running is not counted as downtime.");
}
