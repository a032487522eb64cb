import type { Traits } from "../../cluster/traits.js";
import type { Place } from "../../input/source/source.js";
import type { FaultKind } from "../../platforms/protocol.js";

/** What a field of a scenario holds, and how that is known. */
export interface Value<T = unknown> {
  /** In the notation of a scenario; of a time, its seconds. */
  readonly value: T;
  /** The name that it has in the file, or how it follows from what stands there. */
  readonly why: string;
  /** Left out where no line says it: a default of the software, or assumed. */
  readonly at?: Place | undefined;
  /** Of a time: how the file would say so many seconds. */
  readonly written?: (seconds: number) => string;
  /** The file cannot know it: the answer says so, and another file that does know wins. */
  readonly isAssumed?: true;
}

/** By their paths in a scenario: `nodes`, `platform.settings.ttl`. */
export type Fields = Readonly<Record<string, Value | undefined>>;

/** A failure domain. Services that name the same one are lost with it together. */
export interface Domain {
  readonly name: string;
  readonly kind: "region" | "zone" | "site" | "host";
  /** Of this service; 0 where only its witness is. */
  readonly nodes: number;
}

/** One cluster that files describe. */
export interface Service {
  readonly name: string;
  /** Where it begins. */
  readonly at: Place;
  /** What was understood, in a few words and without the number of nodes: "Patroni on etcd, ttl 30 s". */
  readonly summary: string;
  /** The plainest design with this trait is its architecture, unless it has one node. Left out of what others run (`availability`). */
  readonly design?: keyof Traits | undefined;
  readonly fields: Fields;
  readonly domains?: readonly Domain[] | undefined;
  /** Services of the same format, by name. */
  readonly dependsOn?: readonly string[] | undefined;
  /** Names and addresses of its machines, by which other files know it. */
  readonly hosts?: readonly string[] | undefined;
  /** A process on the machine of a service that it depends on: a question about one cluster is about that one. */
  readonly isGuest?: true;
  readonly standIn?: StandIn | undefined;
  /** The time to shorten where a failover takes longer than the RTO: the path of one of its fields. */
  readonly timeout?: string | undefined;
  /** Its other replicas go on serving: to users a failover is over once the loss is detected. */
  readonly othersServe?: boolean;
  readonly findings?: readonly Finding[] | undefined;
  /** Those that another service of the files has too, and that are told there unless this one is asked about alone. */
  readonly toldOfOthers?: readonly Finding[] | undefined;
}

/** Of a service that a file only points to, as a balancer to its servers: the files of that service say it better, where they are given. */
interface StandIn {
  /** Names of the formats that it can be of; none: whatever runs on its hosts. */
  readonly formats: readonly string[];
  /** What holds of that service because of this file, such as how its clients find it. */
  readonly gives?: Fields | undefined;
  /** What is left out once that service is in its place. */
  readonly leavesOut?: string;
  /** What is found of that service because of this file, in the place of findings whose effects are the stand-in's. */
  readonly findings?: readonly Finding[] | undefined;
  /** Too little is known of it for a scenario: it is there for its findings. */
  readonly isAside?: true;
}

/** What an expert would say at first sight. */
export interface Finding {
  /** Stays as it is, for programs: `even-voters`. */
  readonly code: string;
  /** error: it loses data, does not start, or cannot fail over; warning: it costs downtime; note: good to know. */
  readonly severity: "error" | "warning" | "note";
  readonly at: Place;
  readonly text: string;
  /** The line to write, or what to do. */
  readonly change: string;
  /** Left out where no model tells it, as of a line that does nothing. */
  readonly effect?: Effect | undefined;
}

/** How the effect of a finding is computed: a figure of the service as it is, and as it would be. */
export interface Effect {
  readonly of: "downtime" | "failover" | "splitBrains";
  /** Of a failover; a lost host unless told. */
  readonly fault?: FaultKind;
  /** What both are looked at with, as partitions where the finding is about them. */
  readonly given?: Change;
  /** Left out where the change moves nothing. */
  readonly mended?: Change;
}

/** A service with something else in it. */
export interface Change extends Pick<Service, "design" | "domains"> {
  /** In the notation of a scenario; undefined takes a field or a block away. */
  readonly fields?: Readonly<Record<string, unknown>>;
}

/** What a file cannot know. */
export const assumed = <T>(value: T, why: string): Value<T> => ({ value, why, isAssumed: true });

/** The fields of a platform with these settings; those that are undefined keep their presets. */
export const platformFields = (name: string, settings: Fields): Fields => ({
  "platform.name": { value: name, why: "" },
  ...Object.fromEntries(Object.entries(settings).map(([path, value]) => [`platform.settings.${path}`, value])),
});

/** That the daemon does not take the file as it is. */
export const doesNotStart = (at: Place, text: string, change: string): Finding => ({
  code: "does-not-start",
  severity: "error",
  at,
  text,
  change,
});

/** That nothing takes over by itself: for a service whose `coverage` is 0 %, so that each takeover is a person's. */
export const noFailover = (at: Place, text: string, change: string): Finding => ({
  code: "no-automatic-failover",
  severity: "error",
  at,
  text,
  change,
  effect: { of: "downtime", mended: { fields: { coverage: undefined } } },
});

/** Nodes that lose sight of each other now and then, as often as the presets say: what findings about two writers are looked at with. */
export const partitioned = (nodes: number): Change => ({
  domains: [],
  fields: {
    "network.racks": [
      { name: "one", nodes: Math.ceil(nodes / 2) },
      { name: "other", nodes: Math.floor(nodes / 2) },
    ],
  },
});
