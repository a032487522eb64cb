import type { ImportedDependency, ImportedService } from "../model/importedService.js";
import { findIngressControllerKind } from "./auxiliaryRoles.js";
import { findStoreKind, pickStoreKind, type StoreKind, splitStoreName } from "./storeKinds.js";
import { hasWord } from "./words.js";

/** An imported service, with the name of the format of its files. One that no file defines has the format "". */
export interface ServiceWithConfigFormat extends ImportedService {
  readonly format: string;
}

/** Whether a format runs containers, which find each other by name. */
export const runsContainers = (format: string): boolean => format === "Kubernetes" || format === "Compose";

/** Whether a format describes a whole deployment, and not one daemon. */
export const describesDeployment = (format: string): boolean =>
  runsContainers(format) || format === "Terraform" || format === "CloudFormation";

export const getManagedName = ({ fields }: ImportedService): string => String(fields.managed?.value ?? "");

const OTHER_STORE: StoreKind = findStoreKind("database")!;

/** Returns what kind of store a service is, or undefined if it is none. */
export function getStoreKind(service: ServiceWithConfigFormat): StoreKind | undefined {
  const { engine, format, stub, name } = service;
  const managed = findStoreKind(getManagedName(service));
  if (managed?.family === "cloud API") return managed;
  // Only its name says what a release or a custom image is.
  const prefix = splitStoreName(name)?.prefix;
  const isNamedAsStore = stub?.isUnmodeled ? prefix !== undefined : prefix === "" && runsContainers(format);
  const named = isNamedAsStore ? findStoreKind(name) : undefined;
  const kind = pickStoreKind(
    findStoreKind(engine),
    managed,
    describesDeployment(format) ? named : findStoreKind(format),
  );
  if (kind || !engine) return kind;
  return { ...OTHER_STORE, name: engine, family: SEARCH_ENGINE.test(engine) ? "search index" : "database" };
}

/** Whether only the kind of a store is known, because its address is not in the files. */
export const isUnnamedStore = ({ format, name, engine }: ServiceWithConfigFormat): boolean =>
  format === "" && name === engine;

/** Whether a managed store offers the protocol of another product, as Cosmos DB does MongoDB's. */
export const offersProtocol = (service: ImportedService, kind: StoreKind | undefined): boolean =>
  getManagedName(service) === "azure-cosmos-db" && /MongoDB|Cassandra/.test(kind?.name ?? "");

const SEARCH_ENGINE = /typesense|qdrant|weaviate|milvus/i;

export const isIngressController = (service: ImportedService): boolean =>
  service.aliases?.some((alias) => alias.startsWith("ingress:")) || findIngressControllerKind(service) !== undefined;

/** Whether a cloud provider runs a service's containers without Kubernetes. */
export const runsOnContainerService = (service: ImportedService): boolean =>
  /aws-ecs|cloud-run|container-apps/.test(getManagedName(service));

const MANAGED_COMPUTE = /lambda|aws-ecs|cloud-run|functions|app-service|container-apps|-pods/;

/** Whether a cloud provider runs a service's containers or functions. */
export const runsManagedCode = (service: ImportedService): boolean => MANAGED_COMPUTE.test(getManagedName(service));

const INFRASTRUCTURE = /^(?:Docker host|control plane|(?:worker )?nodes)$|\bNAT\b|(?<![a-z])nat[-_ ]gateway/i;

/** Whether a service only carries others or their traffic: a host, a control plane, a load balancer. */
export const isInfrastructure = (service: ServiceWithConfigFormat): boolean =>
  !getStoreKind(service) &&
  (INFRASTRUCTURE.test(service.name) ||
    isIngressController(service) ||
    (getManagedName(service) !== "" && !MANAGED_COMPUTE.test(getManagedName(service))));

/** Whether a service runs the application's own code. */
export const isApplication = (service: ServiceWithConfigFormat): boolean =>
  describesDeployment(service.format) &&
  !service.auxiliaryRole &&
  !service.stub?.isUnmodeled &&
  !getStoreKind(service) &&
  !isInfrastructure(service);

export const hasWorkerName = (name: string): boolean => hasWord(name, "worker");

/** Whether a service works in the background, and answers no requests. */
export const isWorker = ({
  name,
  isBackground,
  exposedBy,
}: Pick<ImportedService, "name" | "isBackground" | "exposedBy">): boolean =>
  !exposedBy && (isBackground || hasWorkerName(name));

export const compareNames = (a: { readonly name: string }, b: { readonly name: string }): number =>
  Number(a.name > b.name) - Number(a.name < b.name);

/** Lists the service that an edge leads to, and its fallbacks. */
export const listTargets = ({ name, fallbacks = [] }: ImportedDependency): string[] => [name, ...fallbacks];

export const listCalledServices = ({ dependsOn = [] }: ImportedService): string[] => dependsOn.flatMap(listTargets);
