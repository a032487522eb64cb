import type { ArchitectureTraits } from "../../../cluster/architectureTraits.js";
import { isMultiSiteArchitecture, runsSingleJob } from "../../../cluster/architectureTraits.js";
import { listOccupiedPlaces } from "../../../cluster/failureDomains/separateSites.js";
import type { LostPlace, RecoveryPlace } from "../../../cluster/siteRecovery/recoveryStrategy.js";
import { isStandby, keepsReplica, listUsualSteps } from "../../../cluster/siteRecovery/recoveryStrategy.js";
import type { RemoteReplicaRules } from "../../../cluster/siteRecovery/replicaKind.js";
import { createPresetDefaultsTracker } from "../../../input/presets/defaultsTracker.js";
import { getOrCompute, memoize } from "../../../kernel/memoize.js";
import { findReplicaKinds } from "../../../platforms/clusterRules/replicaKinds.js";
import { readBlock } from "../../../scenario/scenarioFields.js";
import type { ScenarioWithDesign } from "../../../study/design/scenarioWithDesign.js";
import { countRecoveryNodes } from "../../../study/siteLoss/recoveryNodes.js";
import type { ParsedPlanRequest } from "../../request/planRequest.js";
import { createPlanPresetReader } from "../settings/planPresetReader.js";
import type { DesignChoice } from "./designChoice.js";
import type { DesignFeature, PreparedPlace } from "./designFeature.js";
import { allowsDatabaseReplica, findRemoteReplicaRules } from "./platforms.js";

type PreparedStrategy = Extract<DesignFeature, { kind: "recovery" }>["strategy"];

const STRATEGIES: readonly PreparedStrategy[] = ["restore", "pilot-light", "warm-standby", "hot-standby"];

/** A recovery strategy that a plan can add to a design. */
interface RecoveryChoice extends DesignChoice {
  readonly strategy: PreparedStrategy;
}

const choicesByRequest = memoize((_: ParsedPlanRequest) => new Map<string, RecoveryChoice[]>(), new WeakMap());

/** States the steps of a managed database for a single server, which has no platform to take them from. */
function describeManagedSteps(context: ParsedPlanRequest, strategy: PreparedStrategy, isAutomatic: boolean) {
  const presets = createPresetDefaultsTracker(context.request.catalog);
  const isLaunchStated = ["steps", "pilot-light"].some((group) => presets.isGiven(`recovery.${group}.scaleUp.takes`));
  const launch = isLaunchStated ? {} : { takes: presets.rawValue("recovery.managed.scaleUp.takes") };
  const steps = listUsualSteps(strategy, { isAutomatic, isManaged: true }, presets)
    // The one instance of a standby is as large as the server.
    .filter((name) => name !== "scaleUp" || !isStandby(strategy))
    .map((name) => ({ name, ...(name === "scaleUp" && launch) }));
  return { steps };
}

/** Lists the strategies and places that a request allows for a cluster on rented or on its own machines. */
function listAllowedChoices(
  context: ParsedPlanRequest,
  lostPlace: LostPlace,
  isRented: boolean,
  { remoteLagPreset: lagPreset, replicaKinds, isManaged }: RemoteReplicaRules,
): RecoveryChoice[] {
  const { needs, document } = context;
  const stated = readBlock(document.recovery);
  const { cloud, automaticSiteFailover } = needs.constraints ?? {};
  const { max, third } = needs.sites ?? {};
  const places: [RecoveryPlace, PreparedPlace][] = [];
  // A stated strategy or place wins over the limit of one site. A target for the site still gets a restore in a cloud.
  const isInOneSite = max === 1 && (stated.strategy ?? stated.place) === undefined;
  if (isInOneSite && !context.base.objectives.lostPlaces?.length) return [];
  const isInRegion = lostPlace === "zone" && !stated.otherRegion;
  const leavesRegion = isRented && !isInRegion && context.base.objectives.lostPlaces?.[0] === "zone";
  if (cloud !== false) places.push(["cloud", !isRented ? "cloud" : isInRegion ? "zone" : "region"]);
  if (!isRented && !isInOneSite) places.push(["second-site", "second-site"]);
  const strategies = STRATEGIES.filter(
    (one) =>
      one === (stated.strategy ?? one) &&
      (!isInOneSite || one === "restore") &&
      (!isStandby(one) || allowsDatabaseReplica(context)),
  );
  const thirdSite = stated.thirdSite || true;
  const mayAutomate = automaticSiteFailover !== false && third !== false && stated.declare === undefined;
  return places
    .filter(([place]) => place === (stated.place ?? place))
    .flatMap(([place, label]) =>
      strategies.flatMap((strategy): RecoveryChoice[] => {
        const features: DesignFeature[] = [{ kind: "recovery", strategy, place: label }];
        // An automatic failover and its witness come together, whichever of them is stated.
        const isAutomatic = stated.declare === "automatic" && strategy !== "restore" && third !== false;
        const declare = isAutomatic
          ? { thirdSite }
          : { thirdSite: undefined, ...(stated.declare === "automatic" && { declare: undefined }) };
        const lag = lagPreset && keepsReplica(strategy) && { lag: createPlanPresetReader(context).rawValue(lagPreset) };
        const recovery = {
          ...lag,
          ...(isManaged && describeManagedSteps(context, strategy, isAutomatic)),
          ...stated,
          strategy,
          place,
          ...(leavesRegion && { otherRegion: true }),
          // A prepared place waits for no servers.
          leadTime: undefined,
          ...declare,
        };
        // Where a database can replicate itself, no other kind is cheaper or loses less.
        const choosesReplica =
          strategy === "pilot-light" && stated.replica === undefined && replicaKinds?.includes("database") === false;
        const manual = choosesReplica
          ? replicaKinds.map((replica) => ({
              strategy,
              features: replica === "disk" ? [...features, { kind: "diskReplica" } as const] : features,
              changes: { recovery: { ...recovery, replica } },
            }))
          : [{ strategy, features, changes: { recovery } }];
        // A pilot light that starts its servers without an operator is unusual, so the user has to ask for that.
        const isReady = automaticSiteFailover ? keepsReplica(strategy) : isStandby(strategy);
        if (!mayAutomate || !isReady) return manual;
        const automatic = manual.map(
          (one): RecoveryChoice => ({
            strategy,
            features: [...one.features, { kind: "thirdSiteWitness" }],
            changes: { recovery: { ...one.changes.recovery, declare: "automatic", thirdSite } },
          }),
        );
        return [...manual, ...automatic];
      }),
    );
}

/** Lists the recovery strategies that could bring a design back after the loss of a place; none if it spans several. */
export function listRecoveryChoices(
  context: ParsedPlanRequest,
  traits: ArchitectureTraits,
  local: ScenarioWithDesign,
  lostPlace: LostPlace,
): DesignChoice[] {
  const { spec, prices, platform, state } = local.scenario;
  if (isMultiSiteArchitecture(traits) || runsSingleJob(traits) || listOccupiedPlaces(spec, lostPlace).length > 0)
    return [];
  const isRented = prices.name === "cloud";
  // A single server has no platform to take the lag from.
  const rules: RemoteReplicaRules =
    state === "stateless"
      ? {}
      : platform
        ? { replicaKinds: findReplicaKinds(platform.name, platform.settings) }
        : { ...findRemoteReplicaRules(context), ...(countRecoveryNodes(local) > 1 && { isManaged: false }) };
  const allowed = getOrCompute(
    choicesByRequest(context),
    `${lostPlace} ${isRented} ${rules.remoteLagPreset} ${rules.replicaKinds} ${rules.isManaged}`,
    () => listAllowedChoices(context, lostPlace, isRented, rules),
  );
  const isStrategyStated = context.document.recovery?.strategy !== undefined;
  // Where one node carries the load, a warm standby is as fast as a hot one.
  const needsHot = countRecoveryNodes(local) > 1 || isStrategyStated;
  // A standby is a further node. Only a target that needs it, or a stated strategy, takes it beyond the limit on nodes.
  const { maxNodes = Number.POSITIVE_INFINITY } = context.needs.constraints ?? {};
  const isNeeded = context.base.objectives.lostPlaces?.some((place) => listOccupiedPlaces(spec, place).length === 0);
  const hasRoom = spec.nodes < maxNodes || isStrategyStated || isNeeded;
  return allowed.filter(
    ({ strategy }) => (needsHot || strategy !== "hot-standby") && (hasRoom || !isStandby(strategy)),
  );
}
