import { createAssumedValue, type ImportedValueWithOrigin } from "../shared/importedService.js";
import { groupByKey } from "../shared/replicaZonesAndFindings.js";
import type { ComposeContainer } from "./containers.js";

/** Compose entries that form one service: web1 and web2, or a database and its replicas. */
export interface ComposeReplicaGroup {
  readonly name: string;
  /** The primary comes first. */
  readonly members: readonly [ComposeContainer, ...ComposeContainer[]];
  readonly replicas: ImportedValueWithOrigin<number>;
  readonly role: "replicas" | "voters" | "sentinels" | "standbys";
  /** Whether anything in the files would promote a standby. */
  readonly hasPromoter: boolean;
}

const getFamily = ({ software }: ComposeContainer): string => software.name.replace(/^postgresql/, "postgres");
const getNameStem = ({ name }: ComposeContainer): string => name.replace(/(?<=\D)[-_]?\d+$/, "");
const isSentinel = ({ name, software }: ComposeContainer): boolean =>
  /sentinel(?!.*(exporter|dashboard))/.test(`${name} ${software.name}`);
const isStandby = (container: ComposeContainer): boolean =>
  container.software.hasData && /replica|slave|standby|secondary/.test(container.name);

export function groupComposeReplicas(containers: readonly ComposeContainer[]): ComposeReplicaGroup[] {
  const findPrimary = (container: ComposeContainer): ComposeContainer | undefined => {
    const others = containers.filter(
      (other) => getFamily(other) === getFamily(container) && !isStandby(other) && !isSentinel(other),
    );
    const named =
      others.find(({ name }) => container.dependsOn.includes(name)) ??
      others.find(({ name }) => /master|primary/.test(name));
    return isStandby(container) ? (named ?? others[0]) : undefined;
  };
  const getKey = (container: ComposeContainer) =>
    [
      getNameStem(container),
      container.software.name,
      container.get("build").text,
      container.get("build", "context").text,
    ].join();
  const promoters = containers.filter((container) =>
    /patroni|spilo|repmgr|pgpool|orchestrator|maxscale|failover/.test(container.name + container.software.name),
  );
  return groupByKey(containers, (container) => getKey(findPrimary(container) ?? container)).map((members) => {
    const [first] = members.sort((a, b) => Number(isStandby(a)) - Number(isStandby(b)));
    const count = members.reduce((sum, { replicas }) => sum + replicas.value, 0);
    const isNumbered =
      members.length > 1 && !members.some(isStandby) && !containers.some(({ name }) => name === getNameStem(first));
    const isOnlyOne = containers.every(
      (container) => getNameStem(container) !== getNameStem(first) || members.includes(container),
    );
    return {
      name: isNumbered && isOnlyOne ? getNameStem(first) : first.name,
      members,
      replicas:
        members.length > 1
          ? createAssumedValue(
              count,
              "containers with the same image form one service if their names are numbered or mark them as replicas",
            )
          : first.replicas,
      role: inferRole(members),
      hasPromoter: first.software.isCache
        ? containers.some(isSentinel)
        : promoters.length > 0 || /^mongo/.test(getFamily(first)),
    };
  });
}

function inferRole([first, ...others]: ComposeReplicaGroup["members"]): ComposeReplicaGroup["role"] {
  if (isSentinel(first)) return "sentinels";
  if (first.software.needsQuorum || /^etcd[-_]?\d*$/.test(first.name)) return "voters";
  return others.some(isStandby) || (first.software.isPatroni && others.length > 0) ? "standbys" : "replicas";
}
