import { findStoreKind } from "./storeKinds.js";

/** A host that a value names. Nothing else of the value is kept, because it may hold a password. */
export interface Endpoint {
  /** Undefined if a placeholder stands in its place. */
  readonly host: string | undefined;
  readonly port?: number | undefined;
  /** The port of a web URL that gives none. */
  readonly impliedPort?: number | undefined;
  /** What precedes the host: "jdbc:postgresql", "redis". Absent for a bare `host` or `host:port`. */
  readonly scheme?: string | undefined;
}

const HOST = /^(?=.*[a-z.])[a-z\d_](?:[a-z\d_.-]{0,251}[a-z\d])?$/;
const PLACEHOLDER =
  /[$<{%[⟦]|change-?_?(?:me|this)|replace|placeholder|^your[-_.]|^some\w*(?:host|hostname|server)$|^(?:todo|tbd)$|_(?:pending|here)$|^(?:missing|not?)[-_](?:value|set)$|^x{3,}$/i;
const KEYWORD =
  /^(?:true|false|y|yes|n|no|on|off|none|null|nil|undefined|auto|default|disabled|enabled|blackhole|dummy|unused|.*\.invalid|\d+\.\d+(?:\.\d+)?)$/;

const WEB_PORTS: ReadonlyMap<string | undefined, number> = new Map(
  Object.entries({ http: 80, ws: 80, https: 443, wss: 443 }),
);

/** Parses `host` or `host:port`. */
function parseHostAndPort(text: string, scheme?: string): Endpoint[] {
  const [name = "", port, ...rest] = text.toLowerCase().split(":");
  // A chart leaves the host of an external database empty: `postgresql://:5432/shop`.
  if (PLACEHOLDER.test(name) || (name === "" && scheme && Number(port)))
    return [{ host: undefined, port: Number(rest.at(-1) ?? port) || undefined, scheme }];
  const host = name.replace(/\.$/, "");
  // What follows the colon may be a password whose "@" was not found, and then the "host" is a user.
  const hasValidPort = port === undefined || /^\d{1,5}$/.test(port) || /^\$[({‹A-Za-z][^@]*$/.test(port);
  if (!HOST.test(host) || KEYWORD.test(host) || !hasValidPort) return [];
  const impliedPort = port === undefined ? WEB_PORTS.get(scheme) : undefined;
  return [{ host, port: Number(port) || undefined, impliedPort, scheme }];
}

/** Parses what follows `://`. The user and password end at the last "@", because passwords are often not escaped. */
function parseAuthority(rest: string, scheme: string): Endpoint[] {
  const isWeb = /^https?$/.test(scheme) || (/^wss?$/.test(scheme) && /^[\w-]+\.[\w-]+\./.test(rest));
  const isWebPath = isWeb && /^[\w.-]+(?::\d+)?\/[^@]*[?=/]/.test(rest);
  const hosts = rest.slice(isWebPath ? 0 : rest.lastIndexOf("@") + 1).replace(scheme === "dns" ? /^\// : /^tcp\(/, "");
  return hosts
    .split(/[/?#;\\]/)[0]!
    .split(",")
    .flatMap((host) => parseHostAndPort(host.includes("$(") ? host : host.replace(/[)\]}]$/, ""), scheme));
}

/** Schemes whose "host" is a file, a bucket or a name in some registry. */
const NOT_A_NETWORK_SCHEME =
  /(?:^|:)(?:file|unix|sqlite3?|h2|classpath|s3a?|gs|oci|git|ssh|docker|spiffe|api|memory|vault)$/;

function parseUrls(text: string): Endpoint[] {
  const parts = text.split("://");
  return parts.slice(1).flatMap((rest, i) => {
    const scheme = /[\w+:]*$/.exec(parts[i]!.slice(-40))![0].toLowerCase();
    const own = i + 2 < parts.length ? rest.slice(0, Math.max(rest.lastIndexOf(","), 0) || undefined) : rest;
    return NOT_A_NETWORK_SCHEME.test(scheme) ? [] : parseAuthority(own.split(/[\s"'`]/)[0]!, scheme);
  });
}

/** Connection strings that are not URLs. The first group of each is the host. */
const CONNECTION_STRINGS: readonly (readonly [scheme: string, pattern: RegExp])[] = [
  ["mysql", /@tcp\(([^()\s]{1,260})\)\//],
  ["oracle", /^jdbc:oracle:\w+:[^@]*@(?:\/\/)?([\w.-]+(?::\d+)?)/],
  // A Cloud SQL connection name: project:region:instance.
  ["cloudsql", /(?:^|[=/])[a-z][\w-]{4,29}:[a-z]{2,12}-[a-z]{4,9}\d{1,2}:([a-z][\w-]*)/],
  // ADO.NET and libpq.
  [
    "database",
    /^(?=.*\b(?:database|dbname|catalog|user|uid)\b)(?:.*?[; ])?(?:host|server|data source) ?= ?(?:tcp:)?([^\s;,\\]+)/i,
  ],
];

/** The number before a member of a list: Kafka's `1@host:9093`, Pgpool's `0:host:5432`. */
const MEMBER_ID = /^\d+(?:@|:(?=[a-z][\w.-]*:\d))/;

/** An address without `://` but with a query, after an optional driver: `minio|files:9000?accessKey=…`. */
const ADDRESS_WITH_QUERY = /^(?:(\w{1,20})\|)?([\w.-]{1,253}(?::\d{1,5})?)(?:\/[\w/-]*)?\?\w+=[^@]*$/;

/**
 * A user and password before a host and port, without a scheme: `search:secret@elasticsearch:9200`. Without the port, what
 * follows the "@" may be the rest of a password.
 */
const CREDENTIALS = /^[^\s:@,;=]{1,200}:[^\s,;=]*@(?=[\w.-]+:\d+(?:[,/][^@]*)?$)/;

/** Finds the hosts in a URL, a connection string, or a list of URLs or of `host:port`. */
export function parseEndpoints(value: string): Endpoint[] {
  for (const [scheme, pattern] of CONNECTION_STRINGS) {
    const host = pattern.exec(value)?.[1];
    if (host) return parseHostAndPort(host, scheme);
  }
  if (value.includes("://")) return parseUrls(value);
  if (/^[\w-]+\/$/.test(value)) return []; // A relative path.
  const [, driver, address] = ADDRESS_WITH_QUERY.exec(value) ?? [];
  if (address) return parseHostAndPort(address, findStoreKind(driver) && driver);
  const items = value
    .replace(CREDENTIALS, "")
    .replace(/^\[(?=["' \w])|\]$/g, "")
    .split(/[,;]/)
    .map((item) => item.replace(/["']/g, "").trim());
  // Options follow the hosts, as in "redis:6379,password=…". A password may itself contain a comma.
  const end = items.findIndex((item) => item.includes("="));
  return (end < 0 ? items : items.slice(0, end))
    .flatMap((item) => (/:\d+ /.test(item) ? item.split(" ") : [item]))
    .flatMap((item) => parseHostAndPort(item.replace(MEMBER_ID, "").split("/")[0]!));
}
