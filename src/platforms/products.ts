import { foldCaseAndSeparators } from "../input/document/foldCaseAndSeparators.js";
import { mapSpellingsToEnumValues } from "../input/document/synonyms.js";
import { PLATFORM_ALIASES, PLATFORM_REGISTRY, type PlatformName } from "./registry.js";

/** A product, and the platforms that can fail it over, the usual one first. */
export interface Product {
  readonly platforms: readonly [PlatformName, ...PlatformName[]];
  /** False if the name is a platform's own, so that nothing is assumed. */
  readonly isAssumed: boolean;
}

/** The names of products that are no platform themselves. */
const PRODUCTS: readonly (readonly [names: readonly string[], platforms: Product["platforms"]])[] = [
  [
    ["postgres", "postgresql", "pg", "pgsql", "timescaledb"],
    ["patroni", "repmgr", "cloudnativepg", "rds"],
  ],
  [["mysql"], ["innodb-cluster", "orchestrator", "galera", "rds"]],
  [["mariadb"], ["galera", "orchestrator", "rds"]],
  [["pxc", "xtradb"], ["galera"]],
  [
    ["redis", "valkey"],
    ["sentinel", "redis-cluster"],
  ],
  [["kube", "k3s", "eks", "gke", "aks", "openshift"], ["kubernetes"]],
  [["esxi", "vcenter"], ["vsphere"]],
  [["hyperv"], ["windows"]],
];

/** Finds the platforms for the name of a platform or a product, in any spelling. */
export function findProduct(name: string): Product | undefined {
  const word = foldCaseAndSeparators(name);
  const own = mapSpellingsToEnumValues(Object.keys(PLATFORM_REGISTRY) as PlatformName[], PLATFORM_ALIASES).get(word);
  if (own) return { platforms: [own], isAssumed: false };
  const [, platforms] = PRODUCTS.find(([names]) => names.includes(word)) ?? [];
  return platforms && { platforms, isAssumed: true };
}
