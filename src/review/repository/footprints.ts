import type { ImportedTextFile } from "../../input/configFiles/configFileText.js";
import { classifyAuxiliaryRole } from "../catalog/auxiliaryRoles.js";
import {
  getManagedName,
  getStoreKind,
  isInfrastructure,
  isWorker,
  runsOnContainerService,
} from "../catalog/serviceTraits.js";
import { findStoreKind } from "../catalog/storeKinds.js";
import { listDistinctiveWords } from "../catalog/words.js";
import { parseKubernetesManifests } from "../formats/kubernetes/manifests.js";
import { ImportDiagnostics } from "../model/configValueReader.js";
import { ignoreUnparsable } from "../model/ignoreUnparsable.js";
import { isInFolder } from "../model/paths.js";
import type { RepositoryFiles } from "../model/project.js";
import type { ImportedSystem } from "./importSystem.js";

/** What a file or project deploys, in a form that can be compared across formats. */
export interface Footprint {
  readonly services: readonly {
    readonly key: string;
    /** Set for a Kubernetes workload, and empty if its manifest names none. */
    readonly namespace?: string;
    /** The images of a workload, without registry and tag. */
    readonly images?: readonly string[];
    /** Whether it runs the application's own code and answers requests. */
    readonly isApplication: boolean;
  }[];
  /** Whether it creates a cloud network, and so needs no other project. */
  readonly hasOwnNetwork: boolean;
  /** What it provides to run containers on. Manifests provide nothing. */
  readonly platforms: readonly ("Kubernetes" | "container service")[];
  readonly isExposed: boolean;
  /** Whether its own code calls its environment production. */
  readonly isProduction: boolean;
}

export const EMPTY_FOOTPRINT: Footprint = {
  services: [],
  platforms: [],
  hasOwnNetwork: false,
  isExposed: false,
  isProduction: false,
};

/** Gives `orders-service` and `ServiceOrders` the same key, and `orders-db` another. */
const toKey = (name: string, isStore: boolean, fallback = name): string =>
  `${isStore ? "store " : ""}${listDistinctiveWords(name).join("-") || fallback}`;

/** Lists the workloads of manifests, without tools and without patches, which do not label their pods. */
export function measureManifests(sources: readonly ImportedTextFile[]): Footprint {
  const manifests = ignoreUnparsable(() => parseKubernetesManifests(sources, new ImportDiagnostics())) ?? [];
  return {
    ...EMPTY_FOOTPRINT,
    services: manifests
      .filter(({ kind }) => /^(?:Deployment(?:Config)?|StatefulSet|Rollout|ReplicationController)$/.test(kind))
      .filter(({ spec }) => spec.get("template").get("metadata").get("labels").exists)
      .filter((manifest) => !classifyAuxiliaryRole(manifest))
      .map(({ name, namespace = "", spec }) => {
        const { items } = spec.get("template", "spec", "containers");
        const images = items.flatMap(
          (item) => item.get("image").text?.replace(/^[^/]*\.[^/]*\/|[:@][^/]*$/g, "") ?? [],
        );
        const isStore = findStoreKind(name) !== undefined;
        const isApplication = !isStore && !isWorker({ name });
        return {
          key: toKey(name, isStore),
          namespace: namespace === "default" ? "" : namespace,
          images,
          isApplication,
        };
      }),
    isExposed: manifests.some(
      ({ kind, spec }) => /Ingress|Route$/.test(kind) || /LoadBalancer|NodePort/.test(spec.get("type").text ?? ""),
    ),
  };
}

const NETWORK =
  /resource +"(?:aws_vpc|google_compute_network|azurerm_virtual_network)"|modules\/(?:vpc|network)\/(?:aws|google)|AWS::EC2::VPC["']?,?$/m;
const PRODUCTION_SETTING = /^\s*(?:env|environment|stage)(?:_name)? *= *"prod(?:uction)?"/m;

/** Lists the services of one Terraform root module or CloudFormation template, which is at `path`. */
export function measureCloudProject(system: ImportedSystem, path: string, { read }: RepositoryFiles): Footprint {
  const services = [...system.services, ...system.unmodeled].filter(({ auxiliaryRole }) => !auxiliaryRole);
  const matches = (pattern: RegExp, file: string): boolean => pattern.test(ignoreUnparsable(() => read(file)) ?? "");
  return {
    services: services.map((imported) => {
      const service = { ...imported, format: "Terraform" };
      const isStore = getStoreKind(service) !== undefined;
      const key = toKey(service.name.replace(/.*\./, ""), isStore, getManagedName(service) || service.name);
      return {
        key,
        isApplication: !isStore && !service.stub?.isUnmodeled && !isInfrastructure(service) && !isWorker(service),
      };
    }),
    platforms: services.flatMap((service) =>
      service.kubernetesNodes || service.pool?.replaces
        ? "Kubernetes"
        : runsOnContainerService(service)
          ? "container service"
          : [],
    ),
    hasOwnNetwork: system.files.some(({ file }) => matches(NETWORK, file)),
    isExposed: services.some(({ exposedBy }) => exposedBy),
    isProduction: system.files.some(({ file }) => isInFolder(file, path) && matches(PRODUCTION_SETTING, file)),
  };
}
