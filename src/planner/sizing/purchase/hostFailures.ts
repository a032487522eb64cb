// What a VM goes through when a host, the storage or a zone fails, as rows for the judge of the RTO and the RPO.

import { DEFAULT_ARCHITECTURE } from "../../../architectures/registry.js";
import { findRestoredAge, findRestoreSourceAfterLoss } from "../../../cluster/backupSchedule.js";
import type { DisruptionClass } from "../../../cluster/disruption/disruptionClass.js";
import type { LostPlace } from "../../../cluster/siteRecovery/recoveryStrategy.js";
import type { InvalidInputResult } from "../../../input/diagnostics/inputProblem.js";
import { formatDuration } from "../../../input/units/duration.js";
import { formatPercent } from "../../../input/units/fraction.js";
import { YEAR } from "../../../input/units/timeConstants.js";
import { minBy, sumBy } from "../../../kernel/collections.js";
import { shiftDistribution } from "../../../kernel/distributions/composite/shifted.js";
import type { Distribution } from "../../../kernel/distributions/distribution.js";
import { expm1 } from "../../../kernel/math/deterministicMath.js";
import { exactEstimate } from "../../../kernel/statistics/estimateArithmetic.js";
import {
  type FailureMeasure,
  type FailureRow,
  measureFixedTime,
  measureInClosedForm,
  RECOVERY_OBJECTIVES,
} from "../../../objectives/failures/failureRow.js";
import {
  type FailureTableRow,
  findWorstRowVerdict,
  mergeAlikeRows,
  tabulateFailures,
} from "../../../objectives/failures/failureTable.js";
import { judgeFailures } from "../../../objectives/failures/judgeFailures.js";
import { nameIncidents } from "../../../objectives/formatRtoRpoCompliance.js";
import { identifyCause, listRtoRpoTargets, type RtoRpoObjective } from "../../../objectives/rtoRpoTargets.js";
import { identifyLostPlace } from "../../../objectives/siteLoss/judgeSiteLoss.js";
import { getIncidentShare } from "../../../objectives/verdict.js";
import type { Assessment } from "../../../results/assessmentSchema.js";
import type { HostDesign } from "../../../results/hostDesignSchema.js";
import { filterOverrides } from "../../../scenario/commandLineOverrides.js";
import { mapScopes } from "../../../scenario/environment/scope.js";
import { parseScenario } from "../../../scenario/parseScenario.js";
import type { Scenario } from "../../../scenario/resolvedScenarioTypes.js";
import type { PlanRequest } from "../../request/planRequest.js";
import type { Redundancy } from "./chooseSize.js";
import type { HostFleet } from "./hostFleet.js";
import type { PurchaseRequest } from "./purchaseRequest.js";
import { namesArray } from "./purchaseRequest.js";
import type { SizedHosts, SizingContext, UnsizedHosts } from "./sizeDesigns.js";
import { warnOfUnbuildable } from "./storageProducts.js";
import { survivesZoneLoss } from "./storageRules.js";

/** The fields that `resolveFailureTerms` takes from a request. */
export const RECOVERY_TARGET_FIELDS = /^objectives\.(?:rto|rpo|compliance)\b/;

/** Resolves the targets, the array and the backups of a request, as those of one server. */
export function resolveFailureTerms(
  { storage }: PurchaseRequest,
  { fileName, catalog, overrides = {} }: Omit<PlanRequest, "text">,
): Scenario | InvalidInputResult {
  const server = { architecture: DEFAULT_ARCHITECTURE.name, storage: { kind: storage === "nas" ? storage : "san" } };
  const used = filterOverrides(overrides, (path) => RECOVERY_TARGET_FIELDS.test(path) || path.startsWith("backup."));
  const parsed = parseScenario(JSON.stringify(server), fileName, catalog, used);
  return "problems" in parsed ? parsed : parsed.scenario;
}

const measureTime = (time: Distribution): FailureMeasure =>
  measureInClosedForm((seconds) => -expm1(-time.cumulativeHazard(seconds)));

/** Returns the time until the last VM of a lost zone runs in the others. */
export const timeZoneFailover = (
  { downtime, defaults, request }: SizingContext,
  { offer }: UnsizedHosts,
): Distribution =>
  shiftDistribution({
    by: offer.fleet.demand.count / request.zones! / defaults.rate("recovery.startRate"),
    distribution: downtime.deadHost.restart,
  });

/** Whether a design has the room and the data to go on without a zone. */
export function survivesLostZone({ sized, offer: { fleet } }: SizedHosts, zones: number): boolean {
  return fleet.countHosts(1, { spares: 0, zones, mayFill: true }) <= sized.hosts && keepsDataWithoutZone(fleet, zones);
}

const keepsDataWithoutZone = ({ spec: { storage } }: HostFleet, zones: number): boolean =>
  !storage || survivesZoneLoss(storage, zones);

/** @param room the losses after which all VMs find room. */
function listRows(context: SizingContext, design: UnsizedHosts, room: Redundancy): FailureRow[] {
  const {
    downtime,
    failureTerms: { spec, objectives },
    request: { zones, leftToRecovery = [] },
  } = context;
  const { fleet } = design.offer;
  const { storage } = fleet.spec;
  const lag = storage?.width === 1 ? null : (storage?.profile?.interval ?? 0);
  const hasSpare = room.spares > 0;
  const rows = downtime.listFailures().map(({ subject: _, ...row }): FailureRow => {
    if (row.cause !== "node") return { ...row, dataLoss: measureFixedTime(0) };
    const recoveryTime =
      lag === null ? measureFixedTime(null) : hasSpare ? row.recoveryTime : measureTime(downtime.deadHost.repair);
    return { ...row, recoveryTime, dataLoss: measureFixedTime(lag) };
  });
  const { head, life } = spec.storage!;
  const isInDoubt = () => design.arrays > 1 && design.arrayPrice === null;
  const ofStorage =
    !storage && !zones
      ? {
          recoveryTime: measureTime(head!.repair),
          dataLoss: measureFixedTime(
            findRestoredAge(
              findRestoreSourceAfterLoss({ ...spec.backup, logs: undefined }),
              getIncidentShare(objectives.compliance),
            ),
          ),
        }
      : {
          recoveryTime:
            lag === 0
              ? { ...measureFixedTime(0), isInDoubt }
              : rows.find(({ cause }) => cause === "node")!.recoveryTime,
          dataLoss: { ...measureFixedTime(lag), isInDoubt },
        };
  const perYear = storage ? (YEAR * (storage.profile?.disks ?? 1)) / life.mean : YEAR / head!.life.mean;
  rows.push({ ...identifyCause("storage"), perYear, ...ofStorage });
  if (!zones || leftToRecovery.includes("zone")) return rows;
  const survives = room.zones !== undefined && keepsDataWithoutZone(fleet, zones);
  const lost = {
    recoveryTime: survives ? { ...measureTime(timeZoneFailover(context, design)), isInDoubt } : measureFixedTime(null),
    dataLoss: { ...measureFixedTime(survives ? lag : null), isInDoubt },
  };
  const places: LostPlace[] = objectives.lostPlaces?.includes("site") ? ["zone", "site"] : ["zone"];
  return [...rows, ...places.map((place) => ({ ...identifyLostPlace(place), ...lost }))];
}

/** Lets a row count its own violations, for a compliance in years. */
function countViolations(row: FailureRow): FailureRow {
  const count = (measure: FailureMeasure): FailureMeasure => ({
    ...measure,
    countOtherViolations: (seconds) =>
      exactEstimate((row.perYear ?? 0) * (1 - measure.shareWithin(seconds, "first").low)),
  });
  return { ...row, recoveryTime: count(row.recoveryTime!), dataLoss: count(row.dataLoss!) };
}

const withDoubt = (row: FailureRow): FailureRow => ({
  ...row,
  recoveryTime: { ...row.recoveryTime!, isInDoubt: () => true },
  dataLoss: { ...row.dataLoss!, isInDoubt: () => true },
});

type Verdict = Assessment["targets"][number]["verdict"];

/** The verdicts on the RTO and the RPO of a design. */
export interface DesignVerdicts extends Pick<HostDesign, "verdict"> {
  readonly targets: Assessment["targets"];
  tabulate(): FailureTableRow[];
}

/** Is 0 if all targets are met. An inconclusive one adds 1, and a missed one 2. */
export const rankVerdicts = (verdicts: readonly Verdict[]): number =>
  sumBy(verdicts, (verdict) => ({ met: 0, inconclusive: 1, missed: 2 })[verdict]);

/** Finds the fewest losses that a design must have room for, to do as well on the RTO and the RPO as it can. */
export function findRuleForRecovery(context: SizingContext, design: UnsizedHosts): Redundancy {
  const { zones } = context.request;
  const rules: Redundancy[] = [{ spares: 0 }, { spares: 1 }, ...(zones ? [{ spares: 1, zones }] : [])];
  const rank = (rule: Redundancy) =>
    rankVerdicts(judgeWithRoom(context, design, rule).targets.map(({ verdict }) => verdict));
  return { ...minBy(rules, rank), mayFill: true };
}

/** Judges a design. A target for a failure that it has no row for is inconclusive. */
export function judgeHostDesign(context: SizingContext, design: SizedHosts): DesignVerdicts {
  const { zones } = context.request;
  return judgeWithRoom(context, design, {
    spares: design.offer.fleet.countSpares(design.sized.hosts),
    zones: zones && survivesLostZone(design, zones) ? zones : undefined,
  });
}

function judgeWithRoom(context: SizingContext, design: UnsizedHosts, room: Redundancy): DesignVerdicts {
  const {
    request,
    failureTerms: { objectives },
  } = context;
  const rows = listRows(context, design, room).map(countViolations);
  const failures = {
    rows: warnOfUnbuildable(context, design.offer.fleet.spec).length > 0 ? rows.map(withDoubt) : rows,
  };
  const [rto, rpo] = RECOVERY_OBJECTIVES.map((name): RtoRpoObjective | undefined => {
    const stated = objectives[name];
    if (stated === undefined) return undefined;
    const byKey = Object.entries(typeof stated === "number" ? { default: stated } : stated);
    const kept = Object.fromEntries(byKey.filter(([key]) => !request.leftToRecovery?.includes(key as DisruptionClass)));
    return design.kind === "array" && !namesArray(request) ? { storage: "any", ...kept } : kept;
  });
  const { scope } = context.downtime.parsed.today.scenario.environment;
  const targets = RECOVERY_OBJECTIVES.flatMap((name) =>
    listRtoRpoTargets({ rto, rpo }[name]).map((target): Assessment["targets"][number] => {
      const { verdict, deciding, share } = judgeFailures(failures, name, target, objectives);
      const limit = `${formatDuration(target.seconds)}${target.of ? ` (${target.of})` : ""}`;
      const cases = deciding && (typeof objectives.compliance === "number" ? nameIncidents(deciding) : "years");
      const got = !cases
        ? "hosts do not cover this failure; plan a recovery"
        : verdict === "inconclusive" && design.arrays > 1
          ? "it takes two mirrored arrays, which have no price"
          : `met in ${formatPercent(share.low, 3)} of ${cases}`;
      return {
        name,
        asked: limit,
        limit,
        got,
        verdict,
        verdicts: mapScopes(() => verdict),
        ...(scope !== "production" && { clusterOnlyIn: ["infrastructure", "production"] }),
      };
    }),
  );
  return {
    targets,
    verdict: findWorstRowVerdict(targets.map(({ verdict }) => verdict)),
    tabulate: () => mergeAlikeRows(tabulateFailures(failures, { rto, rpo }, objectives)),
  };
}
