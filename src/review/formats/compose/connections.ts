import type { YamlConfigNode } from "../../../input/configFiles/yamlConfigTree.js";
import { flattenAndDropFalsy } from "../../../input/format/wordingHelpers.js";
import { groupBy, unique } from "../../../kernel/collections.js";
import { findAddressesInCommand, findAddressesInEnvironment } from "../../catalog/addresses.js";
import { isFeatureDisabled } from "../../catalog/disabledFeatures.js";
import { hasWorkerName, listTargets } from "../../catalog/serviceTraits.js";
import { findStoreKind, findStoreKindByPort } from "../../catalog/storeKinds.js";
import { hasWord } from "../../catalog/words.js";
import { createRouteEvidence, type ImportEvidence, type OtherUse, pickEvidence } from "../../model/evidence.js";
import type { CalledAddress, ImportedDependency, ImportedService } from "../../model/importedService.js";
import { getFileName, joinPath } from "../../model/paths.js";
import { extractLeadingIdentifier } from "../shared/replicaZonesAndFindings.js";
import { type ComposeContainer, type ComposeDeployment, getCommandText } from "./containers.js";
import { listNginxMounts } from "./mountedConfigs.js";
import type { ComposeReplicaGroup } from "./replicaGroups.js";
import { LOCAL_PORT, traceCall, traceProxyRoute, tracePublishedPorts, WELL_KNOWN_PORT } from "./requestPaths.js";

type Exposure = Pick<ImportedService, "exposedBy" | "mayBeInternal" | "isLocalOnly">;

/** How a service is connected to users and to other services. */
type Connections = Pick<
  ImportedService,
  "calls" | "aliases" | "isBackground" | "network" | "otherUses" | "program" | "entrances"
> &
  Exposure & {
    readonly dependsOn: ImportedDependency[];
  };

/** Lists the names under which other containers reach one. */
const listHostNames = ({ name, get }: ComposeContainer): string[] =>
  [
    get("container_name"),
    get("hostname"),
    ...get("networks").entries.flatMap((network) => network.get("aliases").items),
  ]
    .flatMap(({ text }) => extractLeadingIdentifier(text) ?? [])
    .concat(name)
    .map((host) => host.toLowerCase());

/** An application keeps serving while its mail waits. */
const MAIL_RELAY = /^(smtp|mail(er)?|mail-?relay)$/;

/** Lists the services that a container's own keys say that it needs. */
const listDeclaredDependencies = ({ get }: ComposeContainer): ImportedDependency[] =>
  flattenAndDropFalsy<ImportedDependency>(
    get("depends_on").entries.map((entry) => ({
      name: entry.key,
      at: entry.at,
      basis: { kind: "startOrder" },
      origin: "depends_on",
      isSoft: entry.get("required").text === "false" || MAIL_RELAY.test(entry.key) || undefined,
    })),
    get("links").items.map(({ text = "", at }) => ({
      name: text.split(":")[0]!,
      at,
      basis: { kind: "reference" },
      origin: "links",
    })),
    get("network_mode").text?.startsWith("service:") && {
      name: get("network_mode").text!.slice("service:".length),
      at: get("network_mode").at,
      basis: { kind: "runsOn" },
      origin: "network_mode",
    },
  );

/** The proxies that find their routes in other containers, each with the label or variable that asks for a route. */
const ROUTING_PROXIES: readonly (readonly [image: RegExp, key: RegExp, origin: string])[] = [
  [/^traefik$/, /^traefik\.(enable|(http|tcp)\.routers\..*\.rule|frontend\.rule)$/, "Traefik label"],
  [/^nginx-proxy$/, /^VIRTUAL_HOST$/, "VIRTUAL_HOST"],
  [/^caddy-docker-proxy$/, /^caddy(_\d+)?$/, "Caddy label"],
];

/** Finds the setting by which a container asks a proxy to send it users' requests. */
function findRoute({ get }: ComposeContainer): (ImportEvidence & { readonly proxy: RegExp }) | undefined {
  const settings = [get("labels"), get("deploy", "labels"), get("environment")].flatMap(({ entries }) => entries);
  if (settings.some(({ key, text }) => key === "traefik.enable" && text === "false")) return undefined;
  return ROUTING_PROXIES.flatMap(([proxy, pattern, origin]) => {
    const setting = settings.find(({ key, text }) => pattern.test(key) && (text || key !== "VIRTUAL_HOST"));
    return setting ? [{ ...createRouteEvidence("proxy", setting.at, origin), proxy }] : [];
  })[0];
}

/** Matches the command of a queue's consumer, but not an option such as --worker-class. */
const WORKER_COMMAND = /(?<![\w.-])((rq)?worker|sidekiq|celery|queue:work|horizon)(?![\w.-])/;

const listWords = (node: YamlConfigNode): readonly YamlConfigNode[] => (node.isList ? node.items : [node]);

/** Names the nginx configuration that a container mounts, but that is not among the files. */
const listUnreadRoutes = ({ get, configFiles }: ComposeContainer): OtherUse[] =>
  listNginxMounts(get("volumes"))
    .filter(({ path }) => !configFiles.some(({ file }) => `${file}/`.startsWith(`${path}/`)))
    .map(({ path, at }) => ({
      at,
      kind: "unknownRoutes",
      origin: `its routes in ${getFileName(path)}, which hasim did not read`,
    }));

/** Lists the stores outside the project to which a container's `extra_hosts` give a name, such as `db`. */
const listOutsideStores = ({ get }: ComposeContainer): CalledAddress[] =>
  [...get("extra_hosts").items, ...get("extra_hosts").entries].flatMap(({ key, text = "", at }) => {
    const [host] = /^[a-z][\w-]{0,62}(?=[:=]|$)/.exec(get("extra_hosts").isList ? text : key) ?? [];
    const store = findStoreKind(host)?.name;
    return store ? { host, store, at, basis: { kind: "reference" }, origin: "extra_hosts" } : [];
  });

/** Lists the volumes that a service mounts where a database keeps its Unix socket. */
const listSockets = ({ members }: ComposeReplicaGroup): YamlConfigNode[] =>
  members[0]
    .get("volumes")
    .entries.filter(({ key, text }) => text && /^(?:\/var)?\/run\/(?:mysqld|postgresql|redis)\/?$/.test(key));

function describeProgram({ get }: ComposeContainer): ImportedService["program"] {
  const context = get("build", "context").text;
  const build = get("build").entries.flatMap(({ text }) => text ?? []);
  return {
    image: get("image").text ?? build.join(" "),
    dockerfile: context && joinPath(context, get("build", "dockerfile").text ?? "Dockerfile"),
  };
}

/**
 * Works out the edges, entry points and host names of an application's services.
 * @param getName gives the name of the service that stands for a group.
 * @param listConfigCalls gives the addresses in a group's config files.
 */
export function connectComposeGroups(
  { containers, jobs, inactive, isSwarm }: ComposeDeployment,
  groups: readonly ComposeReplicaGroup[],
  getName: (group: ComposeReplicaGroup) => string,
  listConfigCalls: (group: ComposeReplicaGroup) => readonly CalledAddress[],
): Map<ComposeReplicaGroup, Connections> {
  const byHost = new Map(groups.flatMap((group) => group.members.flatMap(listHostNames).map((host) => [host, group])));
  // A container that inherits another's `hostname` through an anchor does not take over that service's name.
  for (const group of groups) for (const { name } of group.members) byHost.set(name.toLowerCase(), group);
  const jobsByName = new Map(jobs.map((job) => [job.name, job]));
  const notRunning = new Set([...jobs, ...inactive].flatMap(listHostNames));
  const routes = new Map(groups.map((group) => [group, findRoute(group.members[0])]));
  const proxies = new Map(
    ROUTING_PROXIES.map(([image]) => [image, groups.find(({ members }) => image.test(members[0].software.name))]),
  );
  const getProxy = (group: ComposeReplicaGroup) => {
    const proxy = routes.get(group) && proxies.get(routes.get(group)!.proxy);
    return proxy === group ? undefined : proxy;
  };
  const routingProxies = new Set(groups.map(getProxy));
  // A line that several containers have comes from an env file or an anchor, and not all of them use it.
  const lines = groupBy(
    containers.flatMap(({ environment }) => [...environment.values()]),
    ({ key, at }) => `${at.file}:${at.line} ${key}`,
  );

  const socketOwners = new Map(
    groups
      .filter(({ members }) => members[0].software.product)
      .flatMap((group) => listSockets(group).map(({ text }) => [text, group])),
  );

  // Compose names a container PROJECT-SERVICE-NUMBER, and a swarm names a service STACK_SERVICE.
  const findCallee = ({ host = "" }: CalledAddress) =>
    [
      /^(?:tasks\.)?(.*)/,
      /^[a-z\d]+[-_]([\w-]+)[-_]\d$/,
      isSwarm ? /^(?:tasks\.)?[a-z\d-]+_(.*)/ : /^tasks\.[a-z\d-]+_(.*)/,
    ]
      .map((pattern) => byHost.get(pattern.exec(host)?.[1] ?? ""))
      .find(Boolean);

  /** Lists an edge for each backend of a proxy whose servers are different services. One of them is enough. */
  const listBalancedEdges = (group: ComposeReplicaGroup): ImportedDependency[] =>
    [...groupBy(listConfigCalls(group), ({ backend }) => backend)].flatMap(([backend, calls]) => {
      const [name, ...fallbacks] = unique(calls.flatMap((call) => findCallee(call) ?? []).map(getName));
      const paths = calls.flatMap((call) => (findCallee(call) ? traceCall(call, findCallee(call)!.members[0]) : []));
      return backend && name && fallbacks[0] ? [{ name, fallbacks, paths, ...pickEvidence(calls[0]) }] : [];
    });

  /** Lists the services in `depends_on` that no file defines. A swarm ignores that key. */
  const listUndefinedServices = (container: ComposeContainer): CalledAddress[] =>
    listDeclaredDependencies(container).flatMap(({ name, ...edge }) => {
      const isIgnored = edge.basis.kind !== "startOrder" || isSwarm || hasWord(getFileName(edge.at.file), "swarm");
      return isIgnored || byHost.has(name.toLowerCase()) ? [] : { ...edge, host: name.toLowerCase() };
    });

  const listCalls = (group: ComposeReplicaGroup): CalledAddress[] =>
    group.members
      .flatMap(({ environment, get, software }) => [
        ...[...environment.values()].flatMap((entry) => {
          if (isFeatureDisabled(entry.key, environment)) return [];
          // A database takes only its credentials from the application's env file.
          if (/postgres|mysql|mongodb|redis/.test(software.product ?? "") && !get("environment", entry.key).exists)
            return [];
          const isShared = lines.get(`${entry.at.file}:${entry.at.line} ${entry.key}`)!.length > group.members.length;
          // A variable without a value only offers the option of a bucket.
          return findAddressesInEnvironment(entry, environment)
            .filter(({ store }) => entry.text !== undefined || findStoreKind(store)?.family !== "cloud API")
            .map((call) => (isShared ? { ...call, importedFrom: entry.at.file } : call));
        }),
        // A secret that is named like a variable usually becomes one.
        ...get("secrets").items.flatMap(({ text: key = "", at }) =>
          /^[A-Z][A-Z\d_]+$|^\w+_ur[il]$/.test(key)
            ? findAddressesInEnvironment({ key, text: undefined, at }, environment)
            : [],
        ),
        ...findAddressesInCommand([...listWords(get("entrypoint")), ...listWords(get("command"))]),
      ])
      .concat(listOutsideStores(group.members[0]))
      .concat(listUndefinedServices(group.members[0]))
      .concat(listConfigCalls(group).map(({ backend: _, ...call }) => call))
      .flatMap((call) => {
        const callee = findCallee(call);
        if (!callee) return notRunning.has(call.host ?? "") ? [] : [call];
        if (getName(callee) === getName(group)) return [];
        return [{ ...call, host: getName(callee).toLowerCase(), paths: traceCall(call, callee.members[0]) }];
      });

  const isCallable = (group: ComposeReplicaGroup): boolean => {
    const { get, software } = group.members[0];
    // Containers need not declare their ports, so only a name may show that one answers requests.
    return (
      Boolean(software.product || findStoreKind(software.name)) ||
      hasWord(getName(group), "api", "server") ||
      findStoreKind(getName(group))?.name === "database" ||
      get("ports").exists ||
      get("expose").exists
    );
  };

  /** Starting after a worker or a scheduler is no sign that requests need it. */
  const isOnlyStartOrder = ({ basis }: ImportedDependency, target: ComposeReplicaGroup): boolean =>
    basis.kind === "startOrder" && hasWorkerName(getName(target)) && !isCallable(target);

  /** A container that waits for a job, such as a migration, needs what that job needs. */
  const listEdges = (group: ComposeReplicaGroup): ImportedDependency[] => {
    const declared = groupBy(group.members.flatMap(listDeclaredDependencies), ({ name }) => name);
    const edges = new Map([...declared].map(([name, [first]]) => [name, first]));
    for (const name of edges.keys())
      for (const edge of jobsByName.has(name) ? listDeclaredDependencies(jobsByName.get(name)!) : [])
        if (!edges.has(edge.name)) edges.set(edge.name, edge);
    const route = routes.get(group);
    const proxy = getProxy(group);
    return flattenAndDropFalsy<ImportedDependency>(
      [...edges.values()].flatMap((edge) => {
        const needed = byHost.get(edge.name.toLowerCase());
        return needed &&
          getName(needed) !== getName(group) &&
          getProxy(needed) !== group &&
          !isOnlyStartOrder(edge, needed)
          ? [{ ...edge, name: getName(needed) }]
          : [];
      }),
      listSockets(group).flatMap(({ text, at }) => {
        const store = socketOwners.get(text);
        return store && store !== group
          ? { name: getName(store), at, basis: { kind: "mount" }, origin: "a volume with its socket" }
          : [];
      }),
      route && proxy && { name: getName(proxy), kind: "proxy", ...pickEvidence(route) },
    );
  };

  const findExposure = (group: ComposeReplicaGroup): Exposure => {
    const route = routes.get(group);
    if (routingProxies.has(group) || group.role === "sentinels" || group.members[0].software.product) return {};
    const isUnroutedWorker = !getProxy(group) && WORKER_COMMAND.test(getCommandText(group.members[0]));
    if (route && !isUnroutedWorker) return { exposedBy: pickEvidence(route) };
    const ports = group.members
      .flatMap(({ get }) => get("ports").entries)
      .filter(({ key }) => !findStoreKindByPort(Number(key.split(":").at(-1))));
    const open = ports.filter(({ text = "" }) => !LOCAL_PORT.test(text));
    const wellKnown = open.find(({ text = "" }) => WELL_KNOWN_PORT.test(text));
    const port = wellKnown ?? open[0] ?? ports[0];
    // A queue consumer publishes a port only for debugging or metrics.
    if (!port || (isUnroutedWorker && hasWorkerName(group.name) && !wellKnown)) return {};
    return {
      exposedBy: createRouteEvidence("port", port.at, "published port"),
      mayBeInternal: !wellKnown,
      isLocalOnly: !open[0],
    };
  };

  const connect = (group: ComposeReplicaGroup): Connections => {
    const route = routes.get(group);
    const balanced = listBalancedEdges(group);
    const covered = new Set(balanced.flatMap(listTargets).map((name) => name.toLowerCase()));
    return {
      network: isCallable(group) ? `Compose project ${containers[0]!.at.file}` : undefined,
      dependsOn: [...listEdges(group).filter(({ name }) => !covered.has(name.toLowerCase())), ...balanced],
      calls: listCalls(group).filter(({ host = "" }) => !covered.has(host)),
      ...findExposure(group),
      entrances: [
        ...(route && !routingProxies.has(group) ? [traceProxyRoute(group.members[0], route)] : []),
        ...tracePublishedPorts(group.members),
      ],
      otherUses: flattenAndDropFalsy<OtherUse>(
        listUnreadRoutes(group.members[0]),
        group.members[0].missingEnvFiles.map(({ text = "", at }) => ({
          at,
          kind: "unknownSettings",
          origin: `unknown settings in ${getFileName(text)}`,
        })),
        route &&
          !proxies.get(route.proxy) && {
            at: route.at,
            kind: "unknownProxy",
            origin: "a proxy that is defined elsewhere",
          },
      ),
      program: describeProgram(group.members[0]),
      isBackground: WORKER_COMMAND.test(getCommandText(group.members[0])) || undefined,
      aliases: unique([
        getName(group).toLowerCase(),
        ...group.members.flatMap(listHostNames).filter((host) => byHost.get(host) === group),
      ]),
    };
  };
  return new Map(groups.map((group) => [group, connect(group)]));
}
