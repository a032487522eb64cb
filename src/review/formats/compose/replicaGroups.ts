import { groupBy, sumBy } from "../../../kernel/collections.js";
import { findStoreKind } from "../../catalog/storeKinds.js";
import { createAssumedValue, type ImportedValueWithOrigin } from "../../model/importedService.js";
import { groupByKey } from "../shared/replicaZonesAndFindings.js";
import { type ComposeContainer, getCommandText } from "./containers.js";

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

/** Matches a whole word, or one that follows the name of a database, as in `pgmaster`. */
const matchRole = (words: string): RegExp =>
  new RegExp(`(?<=^|[^a-z]|db|pg|sql|postgres|redis|mongo|read)(?:${words})s?(?![a-z])`);
const PRIMARY_WORD = matchRole("master|primary");
const STANDBY_WORD = matchRole("replica|slave|standby|secondary");
/** Products whose "slaves" are workers, which cannot replace the master. */
const HAS_WORKERS = /jenkins|locust|jmeter|spark|hadoop|hbase|mesos|salt|buildbot/;

const getFamily = ({ software }: ComposeContainer): string => software.name.replace(/^postgresql/, "postgres");
/** Removes the number or letter from web2, es-01, web-b and node1.example. */
const getNameStem = ({ name }: ComposeContainer): string =>
  name.replace(/(?<=\D)[-_]?\d+$|(?<=.)[-_][a-e]$|(?<=[a-z]{2})\d+(?=[._-])/, "");
const getSoftwareKey = ({ software, get }: ComposeContainer): string =>
  [software.name, ...["context", "dockerfile", "target"].map((key) => get("build", key).text)].join();
const isSentinel = ({ name, software }: ComposeContainer): boolean =>
  /sentinel(?!.*(exporter|dashboard))/.test(`${name} ${software.name}`);

/** Whether a group is copies of one database container, which do not replicate. Each then holds a part of the data. */
export const hasUnsharedData = ({ members, replicas, role }: ComposeReplicaGroup): boolean =>
  role === "replicas" &&
  members.length === 1 &&
  replicas.value > 1 &&
  members[0].configFiles.length === 0 &&
  /^(postgres|mysql|mariadb|mongo|redis)(:|$)/.test(members[0].get("image").text ?? "") &&
  !/repl|cluster|slave|wsrep/i.test(getCommandText(members[0]));

/** Maps each standby to its primary: a container of the same database, or of the same image and name but for the role. */
function findPrimaries(containers: readonly ComposeContainer[]): Map<ComposeContainer, ComposeContainer> {
  const getPairKey = (container: ComposeContainer): string =>
    `${getNameStem(container).replace(PRIMARY_WORD, "").replace(STANDBY_WORD, "").replace(/s$/, "")} ${getSoftwareKey(container)}`;
  const candidates = containers.filter((container) => !STANDBY_WORD.test(container.name) && !isSentinel(container));
  const byFamily = groupBy(candidates, getFamily);
  const byPair = groupBy(
    candidates.filter(({ name }) => PRIMARY_WORD.test(name) && !HAS_WORKERS.test(name)),
    getPairKey,
  );
  const findPrimary = (standby: ComposeContainer): ComposeContainer | undefined => {
    const others = (standby.software.hasData && byFamily.get(getFamily(standby))) || [];
    return (
      others.find(({ name }) => standby.get("depends_on").entries.some(({ key }) => key === name)) ??
      byPair.get(getPairKey(standby))?.[0] ??
      others.find(({ name }) => PRIMARY_WORD.test(name)) ??
      others[0]
    );
  };
  return new Map(
    containers.flatMap((container) => {
      const primary = STANDBY_WORD.test(container.name) && !isSentinel(container) && findPrimary(container);
      return primary ? [[container, primary]] : [];
    }),
  );
}

export function groupComposeReplicas(containers: readonly ComposeContainer[]): ComposeReplicaGroup[] {
  const primaries = findPrimaries(containers);
  const byStem = groupBy(containers, getNameStem);
  const hasSentinels = containers.some(isSentinel);
  const hasManager = containers.some(({ name, software }) =>
    /patroni|spilo|repmgr|pgpool|orchestrator|maxscale|failover/.test(name + software.name),
  );
  const getKey = (container: ComposeContainer) => `${getNameStem(container)} ${getSoftwareKey(container)}`;
  return groupByKey(containers, (container) => getKey(primaries.get(container) ?? container)).map((members) => {
    const [first] = members.sort((a, b) => Number(primaries.has(a)) - Number(primaries.has(b)));
    const hasStandbys = members.some((member) => primaries.has(member));
    const stem = getNameStem(first);
    const isNumbered =
      members.length > 1 &&
      !hasStandbys &&
      byStem.get(stem)!.length === members.length &&
      members.every(({ name }) => name !== stem);
    return {
      name: isNumbered ? stem : first.name,
      members,
      replicas:
        members.length > 1
          ? createAssumedValue(
              sumBy(members, ({ replicas }) => replicas.value),
              "containers with the same image form one service if their names are numbered or mark them as replicas",
            )
          : first.replicas,
      role: inferRole(members, hasStandbys),
      hasPromoter:
        first.software.isCache || findStoreKind(getNameStem(first))?.name === "Redis"
          ? hasSentinels
          : hasManager || /^mongo/.test(getFamily(first)),
    };
  });
}

function inferRole(
  [first, ...others]: ComposeReplicaGroup["members"],
  hasStandbys: boolean,
): ComposeReplicaGroup["role"] {
  const { name, software, environment, configFiles } = first;
  if (isSentinel(first)) return "sentinels";
  if (software.needsQuorum || /^etcd[-_]?\d*$/.test(name)) return "voters";
  const settings = [getCommandText(first), ...environment.keys(), ...configFiles.map(({ text }) => text)].join("\n");
  if (
    others.length > 0 &&
    !hasStandbys &&
    /--replSet|^(discovery\.seed_hosts|cluster\.initial_\w+_nodes)/m.test(settings)
  )
    return "voters";
  // The nodes of a RabbitMQ cluster all serve, whatever they are called.
  if (/rabbit/.test(name + software.name)) return "replicas";
  return hasStandbys || (/patroni|repmgr/.test(software.product ?? "") && others.length > 0) ? "standbys" : "replicas";
}
