import { counted, said } from "../../input/format/said.js";
import type { Tree } from "../../input/source/tree.js";
import type { Notes } from "../description/notes.js";
import { dealtOut, inZones, oneZone, RENTED, SOME_ZONES, singleReplica } from "../description/replicas.js";
import { assumed, type Fields, type Finding, type Service, type Value } from "../description/service.js";
import { bareNodes, spreadOver } from "../kubernetes/nodes.js";
import type { Estate, Resource } from "./resources.js";

/** The machines that a resource stands for, in provider-neutral terms. */
export interface Tier {
  /** A short description, such as "RDS database". */
  readonly what: string;
  readonly role: "machines" | "database" | "kubernetes";
  /** Tiers with the same value form one service. Defaults to the resource's address. */
  readonly partOf?: string | undefined;
  readonly nodes: Value<number>;
  /**
   * The zones to which nodes are assigned in turn, their number if the file does not name them, or an empty list if it
   * is unknown.
   */
  readonly zones: readonly string[] | number;
  /** What to write to get a second node in another zone. */
  readonly mend: string;
  /** The fields that apply once there is a second node. */
  readonly failover?: Fields | undefined;
  /** Whether the provider may reclaim the machines at any time. */
  readonly isSpot?: boolean;
  readonly findings?: readonly Finding[];
}

/** Readers by Terraform resource type. A reader returns a string to say why a resource is omitted. */
export type Readers = Readonly<
  Record<string, (resource: Resource, estate: Estate, notes: Notes) => Tier | Tier[] | string>
>;

export const isOn = ({ text }: Tree): boolean => text === "true";

/** Creates the tier of one machine. Machines created by the same `count` are treated as replicas. */
export const machine = ({ address, at }: Resource, what: string, zones: readonly string[]): Tier => ({
  what,
  role: "machines",
  partOf: address.replace(/\[\d+\]/g, ""),
  nodes: { value: 1, why: "one machine", at },
  zones,
  mend: "run a second one in another zone, behind a balancer",
});

/** Returns the first of these sizes that is set, or assumes 2. */
export const sizeOf = (notes: Notes, ...sizes: readonly Tree[]): Value<number> =>
  notes.count(sizes.find(({ text }) => text)) ?? assumed(2, "2 nodes in a group whose size the file does not know");

/** Returns a node count of 1, or 2 if the setting enables a standby. */
export const withStandby = ({ key, at }: Tree, has: boolean): Value<number> => ({ value: has ? 2 : 1, why: key, at });

export const IN_STEP: Fields = { "replication.mode": { value: "sync", why: "the provider keeps the standby in step" } };

export const noBackups = ({ address }: Resource, { at }: Tree, change: string): Finding => ({
  code: "no-backups",
  severity: "error",
  at,
  text: `${address} has no automatic backups: what is deleted or spoilt is lost for good`,
  change,
});

/**
 * Builds one service from its tiers.
 * @param namedZones the zones named anywhere in the file. Unnamed zones are assumed to be these.
 */
export function serviceOf(name: string, tiers: readonly (Tier & Resource)[], named: readonly string[]): Service {
  const first = tiers[0]!;
  const { what, role, at, mend, failover } = first;
  const usual = [...named, ...SOME_ZONES].slice(0, SOME_ZONES.length);
  const zones = zonesOfNodes(tiers, usual);
  const domains = inZones(zones);
  const isKnown = tiers.every((one) => typeof one.zones === "number" || one.zones.length > 0);
  const summed = tiers.length > 1 ? { value: zones.length, why: `${tiers.length} resources`, at } : first.nodes;
  const doubt = tiers.find((one) => one.nodes.isAssumed)?.nodes.why ?? (isKnown ? undefined : UNKNOWN_ZONES);
  const nodes = doubt ? assumed(summed.value, doubt) : summed;
  const shape = role === "kubernetes" ? bareNodes(nodes) : shapeOf(first, nodes);
  const pair = {
    domains: inZones(SOME_ZONES.slice(0, 2)),
    fields: {
      nodes: 2,
      ...Object.fromEntries(
        Object.entries(role === "database" ? { ...failover } : {}).map(([path, one]) => [path, one?.value]),
      ),
    },
  };
  const alone = singleReplica(
    summed.at ?? at,
    `${name} is one node: it is down with its machine, and with its zone`,
    mend,
    pair,
  );
  return {
    ...shape,
    name,
    at,
    summary: isKnown ? `${what} in ${counted(domains.length, "zone")}` : what,
    fields: { ...shape.fields, ...(role === "kubernetes" && spreadOver(zones)), ...RENTED },
    domains,
    hosts: tiers.flatMap(({ values }) => values.get("private_ip").text || []),
    findings: said<Finding>(
      nodes.value === 1 && (role === "database" ? { ...alone, code: "no-standby" } : alone),
      isKnown && oneZone(at, name, domains, role === "database" ? mend : "spread them over two or three zones"),
      tiers.flatMap(({ findings = [] }) => findings),
    ),
  };
}

const UNKNOWN_ZONES =
  "where the file does not tell the zones, single machines share one, and the nodes of a service have two";

function zonesOfNodes(tiers: readonly Tier[], usual: readonly string[]): string[] {
  const all: string[] = [];
  for (const { zones, nodes } of tiers) {
    const names = typeof zones === "number" ? usual.slice(0, zones) : zones.length > 0 ? zones : usual.slice(0, 2);
    all.push(...dealtOut(all.length + nodes.value, [...new Set(names)]).slice(all.length));
  }
  return all;
}

function shapeOf(
  { role, failover }: Tier,
  nodes: Value<number>,
): Pick<Service, "design" | "fields" | "timeout" | "othersServe"> {
  const design = role === "database" ? "standbysFollow" : "sharesLoad";
  if (nodes.value === 1) return { design, fields: { nodes } };
  if (role === "database") return { design, fields: { nodes, ...failover } };
  const need = assumed(
    Math.floor(nodes.value / 2),
    "half of the machines of a service, rounded down, can carry its load",
  );
  const state = assumed("stateless", "machines of one group, count or balancer are replicas without data of their own");
  return {
    design,
    fields: { nodes, state, "service.need": need, ...failover },
    timeout: "platform.settings.interval",
    othersServe: true,
  };
}
