import { groupsOf } from "../description/replicas.js";
import { assumed, type Value } from "../description/service.js";
import type { Container } from "./containers.js";

/** Compose entries that form one service: web1 and web2, or a database and its replicas. */
export interface Team {
  readonly name: string;
  /** The primary comes first. */
  readonly members: readonly [Container, ...Container[]];
  readonly replicas: Value<number>;
  readonly role: "replicas" | "voters" | "sentinels" | "standbys";
  /** Whether anything in the files would promote a standby. */
  readonly isPromoted: boolean;
}

const familyOf = ({ software }: Container): string => software.name.replace(/^postgresql/, "postgres");
const stemOf = ({ name }: Container): string => name.replace(/(?<=\D)[-_]?\d+$/, "");
const isSentinel = ({ name, software }: Container): boolean =>
  /sentinel(?!.*(exporter|dashboard))/.test(`${name} ${software.name}`);
const follows = (one: Container): boolean => one.software.hasData && /replica|slave|standby|secondary/.test(one.name);

export function teamsOf(all: readonly Container[]): Team[] {
  const primaryOf = (one: Container): Container | undefined => {
    const others = all.filter((other) => familyOf(other) === familyOf(one) && !follows(other) && !isSentinel(other));
    const named =
      others.find(({ name }) => one.dependsOn.includes(name)) ?? others.find(({ name }) => /master|primary/.test(name));
    return follows(one) ? (named ?? others[0]) : undefined;
  };
  const keyOf = (one: Container) =>
    [stemOf(one), one.software.name, one.get("build").text, one.get("build", "context").text].join();
  const promoters = all.filter((one) =>
    /patroni|spilo|repmgr|pgpool|orchestrator|maxscale|failover/.test(one.name + one.software.name),
  );
  return groupsOf(all, (one) => keyOf(primaryOf(one) ?? one)).map((members) => {
    const [first] = members.sort((a, b) => Number(follows(a)) - Number(follows(b)));
    const count = members.reduce((sum, { replicas }) => sum + replicas.value, 0);
    const isNumbered = members.length > 1 && !members.some(follows) && !all.some(({ name }) => name === stemOf(first));
    const isOnlyOne = all.every((one) => stemOf(one) !== stemOf(first) || members.includes(one));
    return {
      name: isNumbered && isOnlyOne ? stemOf(first) : first.name,
      members,
      replicas:
        members.length > 1
          ? assumed(count, "entries of one image that are numbered, or named as its replicas, are one service")
          : first.replicas,
      role: roleOf(members),
      isPromoted: first.software.isCache
        ? all.some(isSentinel)
        : promoters.length > 0 || /^mongo/.test(familyOf(first)),
    };
  });
}

function roleOf([first, ...others]: Team["members"]): Team["role"] {
  if (isSentinel(first)) return "sentinels";
  if (first.software.votes || /^etcd[-_]?\d*$/.test(first.name)) return "voters";
  return others.some(follows) || (first.software.isPatroni && others.length > 0) ? "standbys" : "replicas";
}
