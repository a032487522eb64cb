import { isLoopbackOrWildcardHost, type LocatedConfigEntry } from "../../input/configFiles/configFileText.js";
import {
  createRouteEvidence,
  createVariableEvidence,
  type EvidenceBasis,
  getVariableName,
  type ImportEvidence,
} from "../model/evidence.js";
import type { CalledAddress } from "../model/importedService.js";
import { type Endpoint, parseEndpoints } from "./parseEndpoints.js";
import { findStoreKind, findStoreKindByPort, isProduct, pickStoreKind } from "./storeKinds.js";
import { anyWord, toWords } from "./words.js";

/** A longer value, word or line is not searched for addresses. */
export const MAX_ADDRESS_VALUE_LENGTH = 4096;

/** Keys whose value is an address. */
const ADDRESS_KEY =
  /\b(?:hosts?|hostname|addr|address|addresses|ur[il]s?|dsn|endpoints?|servers?|brokers?|nodes|seeds|upstream|connect|contact-points|(?:alchemy|db|database)-conn|conn(?:ection)?-?str(?:ing)?)(?:-(?:\d+|ro|rw|read|write|primary|replica|internal|list))?$|^connection-?strings-/;
/** Keys whose value is something else, even if it equals the name of a service. */
const OTHER_VALUE_KEY =
  /\b(?:user|username|pass|pwd|key|o?auth|(?<!connection-)(?<=-)name|image|tag|version|schema|topic|prefix|label|selector|vhost|attributes|description)$/;
/** Keys that hold a secret. No other word ends like the long ones, and a miss could expose the value. */
const SECRET_KEY = /(?:passw(?:or)?d|passphrase|secret|token|\b(?:pass|pwd|key))$/;
/** Keys for a service's own address, or for one that it only compares or hands to browsers. */
const NOT_CALLED_KEY =
  anyWord(`cors origins? allow(?:ed)? permitted trusted whitelist allowlist csrf csp cookie audience referr?er
  redirects? callback return logout advertised? announce listen listeners? bind no-proxy resolver nameservers? self virtual letsencrypt
  (?:front-?end|client|site|ui|web|app|root|home|docs)-(?:base-)?ur[il]s?$ ^(?:base|nextauth)-url$ ^host-?name$`);
/** Keys that end like an address, but hold a switch, a mail address, a link or the service's own host. */
const NOT_AN_ADDRESS_KEY = anyWord(
  `^(?:server-|https?-|front-?end-)?(?:host|addr|address|url|endpoint)$ hostname$ siteurl enabled? disabled? use secret from sender reply vhost$
  e?mail-address logo icon terms privacy`,
);
const PUBLIC_KEY = anyWord("(?:public|external)(?:ur[il]|host)?");
/** Build tools put these variables into the code that browsers run. */
const BROWSER_KEY = /^(?:vite|react-app|vue-app|(?:next|nuxt|expo)-public)-/;

const TELEMETRY_OR_MAIL =
  anyWord(`otel otlp opentelemetry jaeger zipkin (?:dog)?statsd sentry tracing traces? telemetry metrics
  prometheus pushgateway apm datadog dd newrelic loki logstash fluentd? syslog logging collector smtps? e?mail mailer`);
const TELEMETRY_OR_MAIL_PORTS = [25, 465, 587, 1025, 4317, 4318, 6831, 8125, 8126, 9411, 14250, 14268];

/** What an example file has in place of a value. */
const EXAMPLE_VALUE = /^(?:x+|todo|placeholder|(?:change|replace)[-_]?(?:me|this))$/i;

const BUCKET_URL = /^(?:s3a?|gs|az|abfss?):\/\//;
const SIDE_DATA = anyWord("backups? archives? logs? wal exports? snapshots?");

/** An "address" that is a hash or a blockchain's account. */
const IDENTIFIER = /^(?:0x[a-f\d]+|[a-z\d]{32,})$/;

/** The Kubernetes API, and what a cloud or container runtime provides on every machine. */
const PLATFORM_HOST =
  /^(?:kubernetes(?:\.default(?:\.svc.*)?)?|(?:kube-dns|coredns)\..*|metadata\.google\.internal|169\.254\..*)$/;

/** Two words that are often written as one, as in PGHOST. */
const JOINED_WORDS =
  /\b(pg|db|database|postgres|mysql|mongo(?:db)?|redis|memcached|rabbit(?:mq)?|kafka|api|base|service|server|backend|access|private|secret|admin|root)(host(?:name|s)?|addr(?:ess)?|ur[il]|dsn|servers?|endpoint|user(?:name)?|pass|pwd|key)\b/g;

const toKeyWords = (key: string): string =>
  toWords(key.replace(/(?<=[a-z])(?=UR[IL]|DSN)/g, "-"))
    .replace(JOINED_WORDS, "$1-$2")
    .replace(/\bhost-name\b/, "hostname");

/** Whether a variable is named like a password, a token or a key. */
export const isSecretKey = (key: string): boolean =>
  SECRET_KEY.test(toKeyWords(key).replace(/-(?:\d+|b64|encoded|value)$/, ""));

/**
 * Finds the addresses in an environment variable or another named setting. An undefined `text` stands for a value that
 * the files do not hold, as from a Secret that is created elsewhere.
 */
export function findAddressesInVariable({ key, text, at }: LocatedConfigEntry): CalledAddress[] {
  const words = toKeyWords(key);
  const value = EXAMPLE_VALUE.test(text ?? "") ? undefined : text?.trim();
  if (value === "" || Number(value?.length) > MAX_ADDRESS_VALUE_LENGTH) return [];
  if (value !== undefined && /^-[-D\w]/.test(value)) return findAddressesInCommand([{ text: value, at }]);
  if (NOT_CALLED_KEY.test(words.replace(BROWSER_KEY, "")) || /\._comment$|\.description$/.test(key)) return [];
  const evidence = createVariableEvidence(key.slice(0, 100), at);
  if (BUCKET_URL.test(value ?? "") && /\b(?:file|object|blob)?stor(?:e|age)\b/.test(words) && !SIDE_DATA.test(words))
    return [{ store: "object storage", ...evidence }];
  const endpoints = value === undefined ? [{ host: undefined }] : parseEndpoints(value);
  return endpoints.flatMap((endpoint) => classifyEndpoint(endpoint, words, evidence));
}

/**
 * Finds the addresses in one of a container's variables. A variable that is named like an address always gives one, even
 * if its value is empty or unknown, so that it becomes either an edge or a named gap.
 */
export function findAddressesInEnvironment(
  entry: LocatedConfigEntry,
  variables: ReadonlyMap<string, { readonly text?: string | undefined }>,
  found: readonly CalledAddress[] = findAddressesInVariable(entry),
): CalledAddress[] {
  const { key, text, at } = entry;
  const words = toKeyWords(key);
  const setting = key.slice(0, 100);
  const evidence = createVariableEvidence(setting, at);
  const isAddress =
    ADDRESS_KEY.test(words) &&
    ![NOT_CALLED_KEY, PUBLIC_KEY, BROWSER_KEY, NOT_AN_ADDRESS_KEY].some((other) => other.test(words));
  if (found.length > 0)
    return withPortVariable(found, key, variables).map((call) =>
      isAddress || call.store || (!call.isUncertain && !NOT_AN_ADDRESS_KEY.test(words)) ? { ...call, setting } : call,
    );
  if (!isAddress) return [];
  if (text?.trim() !== "") {
    const isHidden = text === undefined || parseEndpoints(text).some(({ host }) => host === undefined);
    return isHidden ? [{ ...evidence, setting, isUncertain: true }] : [];
  }
  // An empty DB_HOST is filled in at deployment if DB_DRIVER or DB_PORT shows the product.
  const prefix = key.replace(/(?:_(?:ur[il]|host|addr|dsn))+$/i, "");
  const product = (findStoreKind(key)?.family === "database" ? [...variables] : [])
    .filter(
      ([name]) =>
        name.startsWith(prefix) && /^$|\b(?:driver|type|vendor|engine|port)\b/.test(toWords(name.slice(prefix.length))),
    )
    .map(([, other]) => findStoreKindByPort(Number(other.text)) ?? findStoreKind(other.text))
    .find((kind) => kind?.family === "database" && isProduct(kind));
  return [{ ...evidence, setting: `empty ${setting}`, store: product?.name, isUncertain: !product || undefined }];
}

/** Gives the addresses in a variable such as DB_HOST the port in DB_PORT, if there is such a variable. */
function withPortVariable(
  calls: readonly CalledAddress[],
  key: string,
  variables: ReadonlyMap<string, { readonly text?: string | undefined }>,
): readonly CalledAddress[] {
  const stem = key.replace(/(?:host(?:name)?|addr(?:ess)?|server|ur[il])$/i, "");
  const names = stem === key ? [`${key}_PORT`] : ["PORT", "Port", "port"].map((word) => stem + word);
  const port = stem && names.map((name) => variables.get(name)).find(Boolean);
  return port ? calls.map((call) => ({ ...call, impliedPort: Number(port.text) || undefined })) : calls;
}

function classifyEndpoint(
  { host, port, impliedPort, scheme }: Endpoint,
  key: string,
  evidence: ImportEvidence,
): CalledAddress[] {
  if (host !== undefined && (isLoopbackOrWildcardHost(host) || PLATFORM_HOST.test(host))) return [];
  if (scheme === undefined && IDENTIFIER.test(host ?? "")) return [];
  const byScheme = findStoreKind(scheme);
  const byKey = findStoreKind(key);
  if ((OTHER_VALUE_KEY.test(key) || SECRET_KEY.test(key)) && scheme === undefined) return [];
  const isAddressKey = ADDRESS_KEY.test(key);
  const isClusterHost = /\.svc(?:\.|$)/.test(host ?? "");
  const isBareWord = scheme === undefined && port === undefined && !isClusterHost;
  const isServiceKey =
    /\b(?:service|backend|target|master)$/.test(key) || (byKey && isProduct(byKey) && !key.includes("-"));
  if (isBareWord && !isAddressKey && !(isServiceKey && host)) return [];
  // A web URL under a key such as DB_API_URL belongs to an application.
  const isWeb = /^(?:https?|wss?|grpc)$/.test(scheme ?? "") || /-(?:api|service|svc)-/.test(key);
  const keyKind = byKey && (isProduct(byKey) || !isWeb) ? byKey : undefined;
  const store = pickStoreKind(byScheme, findStoreKindByPort(port), keyKind)?.name;
  const isForBrowsers = BROWSER_KEY.test(key);
  if (!store && (host === undefined || (PUBLIC_KEY.test(key) && !isForBrowsers))) return [];
  const isSoft =
    !store &&
    (TELEMETRY_OR_MAIL.test(key) || scheme?.startsWith("smtp") || TELEMETRY_OR_MAIL_PORTS.includes(port ?? 0));
  // `https://discord.gg` looks like a Service in a namespace.
  const isWebsite = scheme === "https" && port === undefined && /^[\w-]+\.[a-z]{2,4}$/.test(host ?? "");
  // A single word in place of a URL, as in `API_ENDPOINT=graphql`, may be a path.
  const mayBePath = isBareWord && /\b(?:ur[il]|endpoint)$/.test(key) && !host?.includes(".");
  // A webhook belongs to whoever receives the events.
  const isWebhook = !store && /\bwebhook-ur[il]s?$/.test(key);
  const isCertain =
    Boolean(byScheme) ||
    isClusterHost ||
    (isAddressKey
      ? Boolean(store) || (!isWebsite && !mayBePath && key.includes("-") && !key.endsWith("-hostname"))
      : Boolean(findStoreKindByPort(port)));
  return [
    {
      host,
      port,
      impliedPort,
      store,
      ...evidence,
      isSoft: isSoft || undefined,
      // TILE_CACHE_URL may as well be a website.
      isUncertain: !isCertain || (store === "cache" && !host) || isForBrowsers || isWebhook || undefined,
    },
  ];
}

/** Programs whose first operand is a host. */
const HOST_COMMAND = /^(?:nc|ncat|nslookup|dig|ping|wait-for(?:-it)?(?:\.sh)?)$/;
/** Programs that take a store's host after `-h`. */
const STORE_CLIENT = /^(?:pg_isready|psql|mysql|mysqladmin|mariadb|redis-cli|mongosh|mongo)$/;
/** A word, or what ends a command. A semicolon inside a word may be part of a connection string. */
const SHELL_TOKEN = /(?:\$\(\w+\)|;(?=\w+=)|[^\s"'`|&();])+|[|&;]/g;

/** Finds the addresses in a command and its arguments, or in a shell script. */
export function findAddressesInCommand(words: readonly Pick<LocatedConfigEntry, "text" | "at">[]): CalledAddress[] {
  const tokens = words.flatMap(({ text = "", at }) =>
    text
      .split("\n")
      .filter((line) => line.length <= MAX_ADDRESS_VALUE_LENGTH && !/^\s*#/.test(line))
      .flatMap((line, i) => [...(i > 0 ? [";"] : []), ...(line.match(SHELL_TOKEN) ?? [])])
      .map((token) => ({ text: token, at })),
  );
  let program = "";
  return tokens.flatMap(({ text, at }, i): CalledAddress[] => {
    const previous = tokens[i - 1]?.text ?? "";
    const scan = (
      key: string,
      value: string,
      origin: string,
      basis: EvidenceBasis = { kind: "variable", name: origin },
    ) =>
      value.startsWith("-")
        ? []
        : findAddressesInVariable({ key, text: value, at }).map((call) => ({ ...call, basis, origin }));
    const name = text.slice(text.lastIndexOf("/") + 1);
    const startsProgram = program === "" && !text.includes(":") && (HOST_COMMAND.test(name) || STORE_CLIENT.test(name));
    if (/^[|&;]$/.test(text) || (startsProgram && !/^--?\w\w/.test(previous))) {
      program = startsProgram ? name : "";
      return [];
    }
    const [, option, value] = /^((?:--?)?[\w.-]{1,100})=(.*)$/.exec(text) ?? [];
    if (option !== undefined) return scan(option.replace(/^-D/, ""), value!, option);
    if (HOST_COMMAND.test(program) && !/^[-\d]/.test(text)) {
      const port = /^\d+$/.test(tokens[i + 1]?.text ?? "") ? `:${tokens[i + 1]!.text}` : "";
      program = "";
      // Without a port, the word may be prose in a message.
      const isUncertain = (port === "" && !/[:.]\w/.test(text)) || undefined;
      return scan("awaited-host", text + port, "waits for it at startup", { kind: "startOrder" }).map((call) => ({
        ...call,
        isUncertain,
      }));
    }
    if (STORE_CLIENT.test(program) && /^(?:-h|--host)$/.test(previous))
      return scan(`${program}-host`, text, program, { kind: "reference" });
    // The word before a value may be a password, so only a well-formed option is quoted.
    const isOption = /^--?[a-z][a-z.-]{2,60}$/.test(previous);
    if (!isOption && !/[:.]/.test(text)) return [];
    return isOption ? scan(previous, text, previous) : scan("", text, "its command", { kind: "reference" });
  });
}

const PROXY_DIRECTIVE = /(?:^|[\s{;])((?:proxy|grpc|fastcgi|uwsgi)_pass|reverse_proxy|ProxyPass \S+) +([^\s;]+)/;
/** A server of an nginx upstream, or of an HAProxy backend, where a name comes first. */
const SERVER_DIRECTIVE = /(?:^|[{;] ?)(server(?:-template)?) +(?:[\w.-]+ +){0,2}?([\w.-]+:\d+)/;
const BACKEND_START = /^(?:upstream|backend|listen) +([a-z][\w.-]{0,100})/i;
const ASSIGNMENT = /^(?:- |export )?["']?([\w.-]{1,100})["']?\s*(?:=|:(?=\s|$|["'[{]))\s*(.*)$/;
/** Files whose addresses are not calls: pages, queries, keys, documents and Keycloak's realms. */
const NOT_CONFIGURATION = /\.(?:html?|css|sql|md|txt|csv|pem|crt|key|svg)$|realm[\w-]{0,60}\.json$/;
const SERVICE_HOST = /(?<![\w.-])[a-z][a-z\d-]{0,62}\.[a-z\d-]{1,63}\.svc\.cluster\.local\b/g;
/** The number of enclosing keys that are taken as part of a key's name. */
const KEY_DEPTH = 3;

/**
 * Finds the addresses in a config file of any common format: YAML, JSON, properties, INI, TOML, nginx or HAProxy. `key`
 * is the file's name, and `at` the location of its first line.
 */
export function findAddressesInFile({ key: file, text = "", at: start }: LocatedConfigEntry): CalledAddress[] {
  if (NOT_CONFIGURATION.test(file)) return [];
  const isProgram = /\.(?:py|lua)$/.test(file);
  const upstreams = new Set([...text.matchAll(/\bupstream +([\w.-]+)/g)].map(([, name]) => name!.toLowerCase()));
  const parents: { indent: number; key: string }[] = [];
  let backend: string | undefined;
  return text.split("\n").flatMap((raw, i): CalledAddress[] => {
    const line = raw.trim();
    if (line === "" || line.length > MAX_ADDRESS_VALUE_LENGTH || /^(?:#|;|\/\/)/.test(line)) return [];
    const at = { file: start.file, line: start.line + i };
    // In a program, only the full name of a Service is clearly an address.
    if (isProgram)
      return (line.startsWith("--") ? [] : (line.match(SERVICE_HOST) ?? [])).map((host) => ({
        host,
        at,
        basis: { kind: "reference", source: file },
        origin: file,
      }));
    if (file.endsWith(".sh")) return findAddressesInCommand([{ text: line, at }]);
    backend = BACKEND_START.exec(line)?.[1] ?? backend;
    const [, directive, target] = PROXY_DIRECTIVE.exec(line) ?? SERVER_DIRECTIVE.exec(line) ?? [];
    if (directive)
      return findAddressesInVariable({
        key: "proxy-upstream",
        text: target!.replace(/^_[\w-]+\._tcp\.|(?<=\w)\$.*/g, ""),
        at,
      })
        .filter(({ host = "", port }) => port !== undefined || !upstreams.has(host))
        .map((call) => ({
          ...call,
          ...createRouteEvidence("proxy", at, `${directive.split(" ")[0]} in ${file}`),
          ...(backend && directive.startsWith("server") && { backend: `${file} ${backend}` }),
          // A bare name may be an upstream of another file.
          isUncertain: call.isUncertain || (call.port === undefined && !call.host?.includes(".")) || undefined,
        }));
    const section = /^\[{1,2}([\w.-]{1,100})\]{1,2}$/.exec(line)?.[1];
    // The items of a YAML list may be indented no deeper than its key.
    const indent = section ? -1 : raw.search(/\S/) + Number(line.startsWith("- "));
    while (parents.length > 0 && parents.at(-1)!.indent >= indent) parents.pop();
    const [, key = section, value = section ? "" : line.replace(/^- /, "")] = ASSIGNMENT.exec(line) ?? [];
    const path = [...parents.slice(-KEY_DEPTH).map((parent) => parent.key), ...(key ? [key] : [])].join(".");
    if (key && /^[[{]?$/.test(value)) parents.push({ indent, key });
    const bare = value.split(" #")[0]!.replace(/^["']|["']?[,;]?$/g, "");
    // A file lists more than the running program uses, so only a store's or a cluster's address is trusted by itself.
    return findAddressesInVariable({ key: path, text: bare, at }).map((call) => ({
      ...call,
      basis: { kind: "variable", name: getVariableName(call), source: file },
      origin: path ? `${call.origin} in ${file}` : file,
      isUncertain: call.isUncertain || !(call.store || call.host?.includes(".svc")) || undefined,
    }));
  });
}
