import { groupBy, unique } from "../../../../kernel/collections.js";
import { classifyAuxiliaryRole, findIngressControllerKind } from "../../../catalog/auxiliaryRoles.js";
import { formatIngressHost } from "../../../catalog/hostNames.js";
import { findStoreKind, findStoreKindByPort, pickStoreKind } from "../../../catalog/storeKinds.js";
import { hasWord, listDistinctiveWords, toWords } from "../../../catalog/words.js";
import { type ImportEvidence, isRouteVia, type OtherUse, pickEvidence } from "../../../model/evidence.js";
import {
  type CalledAddress,
  createUnmodeledService,
  type ImportedDependency,
  type ImportedService,
} from "../../../model/importedService.js";
import { isGitOpsRelease } from "../../recognized/gitOpsReleases.js";
import { extractLeadingIdentifier } from "../../shared/replicaZonesAndFindings.js";
import type { KubernetesManifest } from "../manifests.js";
import type { ResolvedWorkload } from "../stateful/dataStore.js";
import { checkServiceSelectors } from "./checkSelectors.js";
import { indexConfigSources } from "./configSources.js";
import { callIngressController, createBalancer, findExposures, findHostPort, isOnlyForMetrics } from "./exposures.js";
import { listFileMounts, listNfsProvisioners } from "./fileServers.js";
import { NamespacedIndex } from "./namespacedIndex.js";
import { PathTracer } from "./pathTracer.js";
import { type ConfigReference, hasUnknownVariables, type PodAddress, PodAddressReader } from "./podAddresses.js";
import { createPublicAddressResolver } from "./publicAddresses.js";
import { getTargetNamespace, searchReleaseValues } from "./releaseValues.js";
import { listExternalRoutes, listIngressHosts } from "./routes.js";
import { isService, ServiceDirectory } from "./serviceDirectory.js";

/** A mounted ConfigMap that holds neither certificates nor dashboards, or a Secret that is named like settings. */
const isMountedSettings = ({ kind, name, basis }: ConfigReference): boolean =>
  basis.kind !== "variable" &&
  (kind === "Secret" ? /\b(?:conf|config|settings|env)\b/.test(name) : !/\b(?:ca|certs?|dashboards?)\b/.test(name));

/**
 * Adds to Kubernetes services what they call, how users reach them, and their auxiliary roles. An address that leads to
 * none of them stays in `calls`, because a service of another format may have it.
 */
export function connectKubernetesServices(
  services: readonly ImportedService[],
  allWorkloads: readonly ResolvedWorkload[],
  manifests: readonly KubernetesManifest[],
): ImportedService[] {
  const names = new Set(services.map(({ name }) => name));
  const stems = new Set([...names].flatMap(listDistinctiveWords));
  const workloads = new Map(allWorkloads.map((workload) => [workload.name, workload]));
  const unmodeled = services.filter(({ name, stub }) => stub?.isUnmodeled && !workloads.has(name));
  const directory = new ServiceDirectory(manifests, allWorkloads, unmodeled);
  const reader = new PodAddressReader(indexConfigSources(manifests));
  const secretOwners = new NamespacedIndex<string>();
  for (const { name, manifest, store } of allWorkloads)
    for (const secret of store?.secretNames ?? []) secretOwners.add(manifest.namespace, `Secret ${secret}`, name);
  const serving = manifests.filter((one) => isService(one) && !isOnlyForMetrics(one));
  const selections = serving.map((one) => directory.select(one));
  const servicesByWorkload = groupBy(serving, (one) => directory.select(one)[0]);
  const tracer = new PathTracer(directory, workloads);
  const selected = new Set(selections.flat());
  const copies = new Set(selections.flatMap((all) => all.slice(1)));
  for (const [name, other] of selections) if (!other) copies.delete(name!);
  const routes = listExternalRoutes(manifests);
  const exposures = findExposures(manifests, routes, directory, names, tracer);
  const balancers = [...exposures].flatMap(([name, exposure]) => {
    const getImage = (one: string) => workloads.get(one)?.container.get("image").text;
    const [first, ...fallbacks] = exposure.names.filter(
      (one) =>
        names.has(one) &&
        workloads.has(one) &&
        getImage(one) === getImage(name) &&
        !hasWord(one, "secondaryTrack") &&
        !workloads.get(one)?.store,
    );
    if (first !== name || !fallbacks[0] || fallbacks.some((one) => exposures.has(one))) return [];
    exposures.delete(name);
    const balancer = createBalancer(exposure, name, fallbacks);
    return {
      ...balancer,
      auxiliaryRole: classifyAuxiliaryRole({ ...workloads.get(name)?.manifest, name, image: getImage(name) }),
    };
  });

  const provisioners = listNfsProvisioners(allWorkloads);
  const resolveMounts = (workload: ResolvedWorkload) =>
    listFileMounts(workload, provisioners, manifests).map(({ server, ...call }) => {
      const servers = server ? [server] : directory.resolve(call.host ?? "", workload.manifest.namespace).names;
      return { call, name: servers.find((name) => names.has(name)) };
    });
  const mounts = new Map(allWorkloads.map((one) => [one.name, resolveMounts(one)]));
  const mounted = new Set([...mounts.values()].flat().map(({ name }) => name));

  const publishedHosts = new Set([...listIngressHosts(manifests), ...routes.flatMap(({ domains }) => domains)]);
  const findByPublicAddress = createPublicAddressResolver(routes, directory, names);
  // Charts give their Ingress a host such as `shop.local`, and use it in URLs even while the Ingress is off.
  const isOwnHost = ({ host = "", port, store }: CalledAddress): boolean =>
    !store && (publishedHosts.has(host) || (!port && /^[\w-]+\.local$/.test(host)));
  const resolve = (
    addresses: readonly PodAddress[],
    references: readonly (ImportEvidence & Pick<ConfigReference, "label">)[],
    namespace: string | undefined,
    caller?: KubernetesManifest,
  ) => {
    const edges: ImportedDependency[] = [];
    const calls: CalledAddress[] = [];
    const backends = groupBy(addresses, ({ backend }) => backend);
    const findTarget = ({ host }: CalledAddress) =>
      host === undefined ? undefined : directory.resolve(host, namespace);
    const servers = new Map(
      [...backends].map(([backend, all]) => [
        backend,
        backend ? unique(all.flatMap((one) => findTarget(one)?.names ?? [])) : undefined,
      ]),
    );
    for (const { reference, ...call } of addresses) {
      const target = findTarget(call);
      // A workload that is not a service, such as a DaemonSet, adds no edge and no unknown service.
      const [name, ...fallbacks] = (servers.get(call.backend) ?? target?.names ?? []).filter((other) =>
        names.has(other),
      );
      const { basis, origin, isSoft, importedFrom } = call;
      // A line of the callee's own ConfigMap does not show who calls it.
      const isCallees =
        name && (`${reference?.name}-`.startsWith(`${name}-`) || call.at.file === workloads.get(name)?.at.file);
      const { at } = (isCallees && reference) || call;
      const published = caller && !name ? findByPublicAddress(call, caller.name) : undefined;
      const paths = name ? tracer.traceCall(call, namespace) : [];
      if (name)
        edges.push({ name, at, basis, origin, isSoft, importedFrom, paths, ...(fallbacks[0] && { fallbacks }) });
      else if (published)
        edges.push({ name: published, at, basis, origin: `${origin}, by its public address`, isSoft, importedFrom });
      else if (isOwnHost(call)) calls.push({ ...call, isUncertain: true });
      else if (!target?.names[0])
        calls.push(target?.service ? throughService(call, target.host, target.service) : call);
    }
    for (const { label, at, basis, origin } of references)
      for (const name of secretOwners.get(namespace, label).filter((owner) => names.has(owner)))
        edges.push({ name, at, basis, origin });
    return { edges, calls };
  };
  const leadsToApplication = ({ name, isSoft }: ImportedDependency): boolean =>
    !isSoft && workloads.has(name) && !inferEngine(workloads.get(name)!);
  const hasRoutes = [...exposures.values()].some(({ controller }) => controller);
  const hasGateway = [...exposures.keys()].some((name) => hasWord(name, "gateway"));
  const selectorFindings = checkServiceSelectors(manifests, directory);
  const connect = (service: ImportedService, workload: ResolvedWorkload): ImportedService => {
    const clues = { ...workload.manifest, image: workload.container.get("image").text };
    const controller = findIngressControllerKind(clues);
    const exposure = exposures.get(service.name);
    const entrances = exposure?.entrances;
    if (controller) return { ...service, entrances, aliases: [formatIngressHost(controller), formatIngressHost()] };
    const found = unique([workload, ...(workload.store?.members ?? [])]).map((part) => reader.read(part));
    const references = found.flatMap(({ references }) => references);
    const addresses = found.flatMap(({ calls }) => calls);
    const { edges, calls } = resolve(addresses, references, workload.manifest.namespace, workload.manifest);
    const isRouted = edges.some((edge) => edge.name !== service.name && leadsToApplication(edge));
    const gaps = references
      .filter((one) => !one.isOptional && (hasUnknownVariables(one) || (!one.source && isMountedSettings(one))))
      .map(
        ({ at, kind, label, name }): OtherUse => ({
          at,
          kind: "unknownSettings",
          origin: `unknown settings in ${name ? label : `a ${kind} without a name`}`,
        }),
      );
    if (!isRouted && hasWord(service.name, "gateway") && !inferEngine(workload))
      gaps.push({ at: service.at, kind: "unknownRoutes", origin: "its routes, which hasim did not find" });
    if (exposure?.authorizer) {
      const authorized = resolve([exposure.authorizer], [], workload.manifest.namespace, workload.manifest);
      edges.push(...authorized.edges.filter(({ name }) => name !== service.name));
      calls.push(...authorized.calls);
    }
    const hostPort = inferEngine(workload) ? undefined : findHostPort(workload);
    const auxiliaryRole = mounted.has(service.name)
      ? undefined
      : (service.auxiliaryRole ?? classifyAuxiliaryRole(clues));
    for (const { call, name } of mounts.get(service.name)!)
      if (name) edges.push({ name, ...pickEvidence(call) });
      else calls.push(call);
    return {
      ...service,
      dependsOn: [...(service.dependsOn ?? []), ...edges],
      findings: [...(selectorFindings.get(service.name) ?? []), ...(service.findings ?? [])],
      program: {
        image: clues.image ?? "",
        sources: references.flatMap(({ isImported, kind, label }) => (isImported || kind === "Secret" ? label : [])),
      },
      calls: [
        ...calls,
        ...references.flatMap((reference) => inferStoreFromName(reference, stems)),
        // A store's route is for its administrators. Applications reach it directly.
        ...(workload.software.hasData ? [] : callIngressController(exposure)),
      ],
      otherUses: [...(service.otherUses ?? []), ...gaps],
      exposedBy: exposure ? pickEvidence(exposure) : hostPort,
      entrances,
      servicePorts: servicesByWorkload.get(service.name)?.flatMap((one) => tracer.tracePorts(one)),
      // Beside a gateway or an Ingress, a back end has a NodePort for debugging, or because GKE asks for one.
      mayBeInternal:
        ((hasGateway || hasRoutes) &&
          !hasWord(service.name, "gateway") &&
          exposure &&
          isRouteVia(exposure, "nodePort")) ||
        undefined,
      auxiliaryRole,
      engine:
        service.engine ??
        (mounted.has(service.name) ? "NFS server" : auxiliaryRole ? undefined : inferEngine(workload)),
      network: copies.has(service.name) ? undefined : `namespace ${workload.manifest.namespace ?? "default"}`,
      isBackground: selected.size > 0 && !selected.has(service.name) && workload.manifest.kind !== "Service",
    };
  };
  const missing = [...exposures]
    .filter(([name]) => !names.has(name))
    .map(([name, { at, origin }]) => createUnmodeledService(name, at, `${name}, the backend of ${origin}`));
  const byLocation = new Map(manifests.map((manifest) => [manifest.metadata.at, manifest]));
  return [...services, ...balancers, ...missing, ...listExternalClusters(manifests, names)].map((service) => {
    const workload = workloads.get(service.name);
    if (workload) return connect(service, workload);
    if (!service.stub?.isUnmodeled) return service;
    const exposure = exposures.get(service.name);
    const manifest = byLocation.get(service.at);
    // The spec of an application's custom resource follows the same conventions as a chart's values.
    const isCustomApplication = manifest && !isGitOpsRelease(manifest) && !service.engine;
    const values = manifest && searchReleaseValues(isCustomApplication ? manifest.spec : manifest.spec.get("values"));
    const namespace = manifest && getTargetNamespace(manifest);
    const { edges } = resolve(values?.calls ?? [], values?.secrets ?? [], namespace);
    return {
      ...service,
      dependsOn: [...(service.dependsOn ?? []), ...edges],
      exposedBy: service.exposedBy ?? (exposure && pickEvidence(exposure)) ?? values?.exposedBy,
      entrances: exposure?.entrances,
      auxiliaryRole: service.auxiliaryRole ?? classifyAuxiliaryRole({ name: service.name, namespace }),
      network: service.network ?? (service.engine && manifest && `namespace ${namespace ?? "default"}`),
    };
  });
}

/** Lists the PostgreSQL clusters that are not in the files, but in which CloudNativePG creates a database. */
function listExternalClusters(manifests: readonly KubernetesManifest[], names: ReadonlySet<string>): ImportedService[] {
  const clusters = new Map<string, ImportedService>();
  for (const { kind, tree, spec, namespace = "default" } of manifests) {
    const { text, at } = spec.get("cluster", "name");
    const name = extractLeadingIdentifier(text);
    if (kind !== "Database" || !tree.get("apiVersion").text?.startsWith("postgresql.cnpg.io/")) continue;
    if (name && ![...names].some((other) => other.split(/[/ ]/).includes(name)))
      clusters.set(name, {
        ...createUnmodeledService(name, at, `the PostgreSQL cluster named ${name}`),
        engine: "PostgreSQL",
        network: `namespace ${namespace}`,
      });
  }
  return [...clusters.values()];
}

/** Redirects a call to a Service that leads out of the cluster, or to pods that are not in the files. */
function throughService(call: CalledAddress, host: string, { name, spec }: KubernetesManifest): CalledAddress {
  const port = Number(spec.get("ports").items[0]?.get("port").text);
  const store = pickStoreKind(findStoreKind(call.store), findStoreKindByPort(port))?.name;
  const origin = host === call.host ? call.origin : `${call.origin}, through ExternalName Service ${name}`;
  return { ...call, host, store, origin, isExternalName: host !== call.host, isUncertain: undefined };
}

/** Takes a Secret that is named like a store as a sign of that store. If all its keys are imported, one is the address. */
function inferStoreFromName(
  { kind, name, source, at, basis, origin, isOptional, isImported }: ConfigReference,
  stems: ReadonlySet<string>,
): CalledAddress[] {
  if (kind !== "Secret" || isOptional) return [];
  // `productdb` is a database if there is a `product`. `themoviedb` is not.
  const isOwned = toWords(name)
    .split("-")
    .some((word) => word.endsWith("db") && stems.has(word.slice(0, -2)));
  const store = findStoreKind(name)?.name ?? (isOwned && "database");
  return store ? [{ store, at, basis, origin, isUncertain: !isImported || source?.isComplete }] : [];
}

/** Recognizes a store by its image or, for a custom image, by the port that it listens on or a name such as `orders-db`. */
function inferEngine({ software, container }: ResolvedWorkload): string | undefined {
  if (software.isStore) return software.name;
  const port = Number(container.get("ports").items[0]?.get("containerPort").text);
  return findStoreKindByPort(port)?.name ?? (/-db$/.test(software.name) ? "database" : undefined);
}
