import { formatSourceLocation } from "../../input/configFiles/configFileText.js";
import { groupBy, unique } from "../../kernel/collections.js";
import { getOrCompute } from "../../kernel/memoize.js";
import { classifyAuxiliaryRole, findIngressControllerKind } from "../catalog/auxiliaryRoles.js";
import { formatIngressHost, getServiceLabel, isInternalHost, listNamePrefixes } from "../catalog/hostNames.js";
import {
  compareNames,
  getManagedName,
  getStoreKind,
  isApplication,
  listCalledServices,
  offersProtocol,
  runsContainers,
  runsOnContainerService,
  type ServiceWithConfigFormat,
} from "../catalog/serviceTraits.js";
import {
  areCompatibleKinds,
  findStoreKind,
  isProduct,
  mayMeanSameStore,
  pickStoreKind,
  SPECIAL_PURPOSE_STORE,
  type StoreKind,
} from "../catalog/storeKinds.js";
import { listDistinctiveWords } from "../catalog/words.js";
import { getVariableName, type OtherUse } from "../model/evidence.js";
import { type CalledAddress, createUnmodeledService, type ImportedDependency } from "../model/importedService.js";

type Service = ServiceWithConfigFormat;

/** The host names of managed stores, with their provider and the kind of store. */
const CLOUD_HOSTS: readonly (readonly [pattern: RegExp, provider: string, kind: string])[] = [
  [/\.rds\.amazonaws\.com$/, "aws", "database"],
  [/\.docdb\.amazonaws\.com$/, "aws", "MongoDB"],
  [/\.cache\.amazonaws\.com$/, "aws", "cache"],
  [/\.kafka\.[\w-]+\.amazonaws\.com$/, "aws", "Kafka"],
  [/\.es\.amazonaws\.com$/, "aws", "Elasticsearch"],
  [/\.mq\.[\w-]+\.(?:amazonaws\.com|on\.aws)$/, "aws", "message broker"],
  [/^sqs\.[\w-]+\.amazonaws\.com$/, "aws", "SQS"],
  [/\.postgres\.database\.azure\.com$/, "azure", "PostgreSQL"],
  [/\.mysql\.database\.azure\.com$/, "azure", "MySQL"],
  [/\.database\.windows\.net$/, "azure", "SQL Server"],
  [/\.redis\.(?:cache\.windows|azure)\.net$/, "azure", "Redis"],
];

const findCloudHost = (host = "") => CLOUD_HOSTS.find(([pattern]) => pattern.test(host));

const getCalledKind = ({ store, host }: CalledAddress): StoreKind | undefined =>
  pickStoreKind(findStoreKind(store), findStoreKind(findCloudHost(host)?.[2]));

/** Finds services by the names under which they are called, and stores by their kind. */
class ServiceIndex {
  private readonly byHost = new Map<string, Service[]>();
  private readonly kinds = new Map<string, StoreKind | undefined>();
  private readonly stores: Service[];
  /** What applications are seen to call, each as "NETWORK NAME" with the network of the caller. */
  private readonly used: ReadonlySet<string>;
  private readonly matching = new Map<string, { all: Service[]; byWord: Map<string, Service[]> }>();

  constructor(services: readonly Service[]) {
    for (const service of services) {
      const controller = service.stub?.isUnmodeled && findIngressControllerKind(service);
      const names = [service.name, ...(service.aliases ?? []), ...(service.hosts ?? [])];
      if (controller) names.push(formatIngressHost(controller), formatIngressHost());
      for (const name of unique(names.map((text) => text.toLowerCase())))
        getOrCompute(this.byHost, name, () => []).push(service);
      this.kinds.set(service.name, getStoreKind(service));
    }
    this.used = new Set(
      services.filter(isApplication).flatMap((one) => listCalledServices(one).map((name) => `${one.network} ${name}`)),
    );
    this.stores = services.filter(({ name, auxiliaryRole }) => this.kinds.get(name) && !auxiliaryRole);
  }

  getKind(name: string): StoreKind | undefined {
    return this.kinds.get(name);
  }

  /** Finds the service that has a host name, preferring the caller's own file and format. */
  findByHost(call: CalledAddress, host: string, caller: Service): Service | undefined {
    const isIngress = host.startsWith("ingress:");
    const isCloud = findCloudHost(host) !== undefined;
    const kind = getCalledKind(call);
    const isReachable = (target: Service): boolean => {
      // A cluster's own names are resolved already, and a Compose file beside manifests is another deployment.
      if (
        runsContainers(target.format) &&
        !isIngress &&
        (isCloud || caller.format !== "Compose" || target.format !== "Compose")
      )
        return false;
      const other = this.kinds.get(target.name);
      return !kind || target.format === caller.format || !other || areCompatibleKinds(kind, other);
    };
    const label = isCloud || isInternalHost(host) ? getServiceLabel(host) : host;
    for (const name of [host, ...listNamePrefixes(label)]) {
      const isPrefix = name !== host && name !== label;
      const found = (this.byHost.get(name) ?? []).filter(
        (target) => isReachable(target) && (!isPrefix || target.stub?.isUnmodeled),
      );
      const best =
        found.find(({ at }) => at.file === caller.at.file) ??
        found.find(({ format }) => format === caller.format) ??
        found[0];
      if (best) return best;
    }
    return undefined;
  }

  /** Finds the store that a call must mean: the only one of its kind, or the only one that shares a word with it. */
  findByKind(call: CalledAddress, kind: StoreKind, caller: Service): { store: Service; reason: string } | undefined {
    // The full name of a Service is not that of a cloud's store.
    if (/\.svc(?:\.|$)/.test(call.host ?? "") && !call.isExternalName) return undefined;
    // Unless its host shows otherwise, a managed store is in the cloud of its caller.
    const provider = findCloudHost(call.host)?.[1] ?? getManagedName(caller).split("-")[0];
    const isCandidate = (store: Service): boolean =>
      (areCompatibleKinds(kind, this.kinds.get(store.name)!) || offersProtocol(store, kind)) &&
      (isProduct(kind) || !SPECIAL_PURPOSE_STORE.test(store.engine ?? "")) &&
      (!runsContainers(store.format) || (call.host === undefined && store.format === caller.format)) &&
      (!provider ||
        getManagedName(store).startsWith(provider) ||
        (!findCloudHost(call.host) && !getManagedName(store)) ||
        Boolean(store.stub?.isUnmodeled));
    const key = [kind.name, provider, !findCloudHost(call.host), call.host === undefined && caller.format].join();
    const { all, byWord } = getOrCompute(this.matching, key, () => {
      const stores = this.stores.filter(isCandidate);
      const words = new Map<string, Service[]>();
      for (const store of stores)
        for (const word of unique(listDistinctiveWords(store.name))) getOrCompute(words, word, () => []).push(store);
      return { all: stores, byWord: words };
    });
    // A store in the namespace of another application that is seen to use it is that one's own.
    const isForeign = ({ name, network, format }: Service): boolean =>
      network !== caller.network &&
      this.used.has(`${network} ${name}`) &&
      network !== undefined &&
      caller.network !== undefined &&
      [format, caller.format].every((one) => one === "Kubernetes");
    if (all.length === 1 && !isForeign(all[0]!))
      return { store: all[0]!, reason: `${all[0]!.name} is the only ${describeKind(kind)}` };
    for (const clue of [call.host ?? "", `${getVariableName(call)} ${getSource(call)}`, caller.name]) {
      const named = unique(
        listDistinctiveWords(clue).flatMap((word) => (byWord.get(word)?.length === 1 ? byWord.get(word)! : [])),
      );
      if (named.length === 1) return { store: named[0]!, reason: `${named[0]!.name} has a similar name` };
    }
    return undefined;
  }
}

const describeKind = (kind: StoreKind): string =>
  isProduct(kind) && /database|cache/.test(kind.family) ? `${kind.name} ${kind.family}` : kind.name;

/** Hosts of providers that Terraform's usual resources do not create. */
const THIRD_PARTY_HOST =
  /\.(?:mongodb\.net|upstash\.io|neon\.tech|supabase\.(?:co|com)|redislabs\.com|confluent\.cloud|cloudamqp\.com|aivencloud\.com)$/;

/** Returns `orders` for an address in the Secret `orders-db-secret`, which is another database than `users-db-secret`'s. */
function findDatabaseOwner(call: CalledAddress): string | undefined {
  const secret = call.host ? "" : getSource(call);
  return (/^([\w-]+?)-(?:db|database|postgres(?:ql)?|mysql|mongo(?:db)?)\b/.exec(secret) ??
    /^(?:postgres(?:ql)?|mysql|mongo(?:db)?)-(?!admin|root|app|read|r[ow]-)(\w+)-(?:credentials|secret)/.exec(
      secret,
    ))?.[1];
}

const getSource = ({ basis }: CalledAddress): string => ("source" in basis && basis.source) || "";

/** Names a service of which only the host is known. */
function nameUnknownHost(host: string, kind: StoreKind | undefined): string {
  const label = getServiceLabel(host);
  if (kind?.family === "file storage") return `${kind.name} ${host}`;
  if (isInternalHost(host)) return label;
  if (kind?.name === "object storage") return kind.name;
  // `shop-redis` is clear without its domain, but a database and a cache may both be called `shop`.
  return findCloudHost(host) && findStoreKind(label) ? label : host.slice(0, 100);
}

/**
 * Turns each service's `calls` into edges. A store or an internal service that is nowhere in the files is added as an
 * unmodeled service. The variables for other hosts, such as a payment provider's, become `otherUses`.
 */
export function resolveCalls(services: readonly Service[]): Service[] {
  const sorted = services.toSorted(compareNames);
  const index = new ServiceIndex(sorted);
  const taken = new Set(services.map(({ name }) => name));
  const unknown = new Map<string, Service>();
  const owners = new Set(services.flatMap(({ calls = [] }) => calls.flatMap((call) => findDatabaseOwner(call) || [])));
  const addUnknown = (call: CalledAddress, kind: StoreKind | undefined): string => {
    const { host, at, origin } = call;
    const owner = owners.size > 1 && kind?.family === "database" && findDatabaseOwner(call);
    const unnamed = owner ? `${owner} ${kind.name}` : kind?.name;
    const wanted = host === undefined ? unnamed! : nameUnknownHost(host, kind);
    const name = taken.has(wanted) ? `${wanted} (external)` : wanted;
    const what = kind ? `the ${describeKind(kind)}` : "the service";
    const summary =
      kind?.family === "file storage"
        ? "shared file storage that pods mount"
        : host === undefined || wanted.toLowerCase() === kind?.name.toLowerCase()
          ? `${what} that ${origin} points to`
          : `${what} named ${wanted}`;
    return getOrCompute(unknown, name, () => ({
      ...createUnmodeledService(name, at, summary),
      engine: kind?.name,
      format: "",
    })).name;
  };
  const resolved = new Map(sorted.map((caller) => [caller, resolveCallsOfService(caller, index, addUnknown)]));
  return [
    ...services.map((service) => ({ ...service, calls: undefined, ...resolved.get(service) })),
    ...[...unknown.values()].sort(compareNames),
  ];
}

function resolveCallsOfService(
  caller: Service,
  index: ServiceIndex,
  addUnknown: (call: CalledAddress, kind: StoreKind | undefined) => string,
): Pick<Service, "dependsOn" | "otherUses"> {
  const edges: ImportedDependency[] = [...(caller.dependsOn ?? [])];
  const unlinked = new Map<string, OtherUse>();
  const reached = new Set(edges.flatMap(({ name }) => index.getKind(name) ?? []));
  const ownKind = index.getKind(caller.name);
  // The hosts of one list of brokers are alternatives. Calls without a host come last, as the weakest evidence.
  const lists = groupBy(caller.calls ?? [], (call) =>
    call.store ? `${formatSourceLocation(call.at)} ${getVariableName(call)} ${getSource(call)}` : call,
  );
  const rank = ([{ host, isUncertain }]: readonly [CalledAddress, ...CalledAddress[]]): number =>
    host ? 0 : isUncertain ? 2 : 1;
  for (const list of [...lists.values()].sort((a, b) => rank(a) - rank(b))) {
    const [call] = list;
    const { host, at, origin, isSoft, importedFrom, isUncertain, setting } = call;
    const kind = getCalledKind(call);
    const add = ([name, ...fallbacks]: readonly string[], evidence = origin): void => {
      edges.push({
        name: name!,
        at,
        basis: call.basis,
        origin: evidence,
        isSoft,
        importedFrom,
        paths: list.flatMap(({ paths = [] }) => paths),
        ...(call.kind && { kind: call.kind }),
        ...(fallbacks[0] && { fallbacks }),
      });
      const found = index.getKind(name!) ?? kind;
      if (found) reached.add(found);
      if (setting) unlinked.delete(getVariableName(call));
    };
    const targets = list.flatMap((one) => (one.host && index.findByHost(one, one.host, caller)?.name) || []);
    if (targets.length > 0) {
      add(unique(targets));
      continue;
    }
    if (kind?.family === "file storage") {
      if (!caller.auxiliaryRole) add([addUnknown(call, kind)]);
      continue;
    }
    // A store's other addresses are its own or its peers'.
    const isOwnBusiness = ownKind && (kind?.family !== "coordinator" || ownKind.family === "coordinator");
    const isCovered = !host && kind && [...reached].some((other) => mayMeanSameStore(kind, other));
    const name = getVariableName(call);
    const outsideHost = host && !isInternalHost(host) && !isUncertain ? host : undefined;
    if (setting && !isOwnBusiness && !isCovered)
      unlinked.set(name, { at, kind: "variable", name, outsideHost, isSoft, origin: setting });
    const isTool = !kind && host !== undefined && classifyAuxiliaryRole({ name: getServiceLabel(host) });
    if (isSoft || isTool || caller.auxiliaryRole || isOwnBusiness || isCovered || (host && isUncertain)) continue;
    const guess = kind && !THIRD_PARTY_HOST.test(host ?? "") ? index.findByKind(call, kind, caller) : undefined;
    if (guess) add([guess.store.name], `${origin}; matched because ${guess.reason}`);
    else if (
      isUncertain ||
      // On a cloud's container service, a name without a domain that no service registers is likely a leftover.
      (kind && host && !host.includes(".") && runsOnContainerService(caller)) ||
      (kind?.family === "cloud API" && !/SQS|storage|DynamoDB/.test(kind.name) && !isInternalHost(host ?? "."))
    )
      continue;
    else if (kind || isInternalHost(host!) || call.isExternalName) add([addUnknown(call, kind)]);
  }
  return { dependsOn: edges, otherUses: [...(caller.otherUses ?? []), ...unlinked.values()] };
}
