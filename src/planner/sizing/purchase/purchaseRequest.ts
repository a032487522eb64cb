import type { HostQuote, Resources } from "../../../importers/inventory/inventoryTypes.js";
import type { Money } from "../../../input/units/money.js";
import type { License } from "./hostCosts.js";
import type { PurchaseTerms } from "./scheduleOrders.js";

/** How the hosts store each piece of data: on `width` of them, of which `data` hold no copy or parity. */
export interface StorageLayout {
  readonly width: number;
  readonly data: number;
  readonly product?: StorageProduct | undefined;
}

export const STORAGE_PRODUCTS = ["vsan", "ceph", "nutanix"] as const;
export type StorageProduct = (typeof STORAGE_PRODUCTS)[number];

/** A model of host as the user describes it. What it omits is that of the present hosts, or an estimate. */
export type HostModel = Partial<HostQuote> & { readonly name: string; readonly maxPods?: number | undefined };

/** The most that the first order may cost, or else the hosts in a year. */
export interface Budget extends Money {
  readonly isYearly: boolean;
}

/** What the user says about a purchase. Whatever is absent has a default. */
export interface PurchaseRequest
  extends Partial<Pick<PurchaseTerms, "growth" | "horizon" | "delivery" | "orderEvery">> {
  readonly dateAfter?: PurchaseTerms["dateAfter"];
  /** Without any, hosts like the present ones are added to them. */
  readonly models: readonly HostModel[];
  /** The hosts that stay: all present ones, or a number of some size, by default that of the model. */
  readonly owned?: "all" | (Partial<Resources> & { readonly count: number; readonly sockets?: number | undefined });
  readonly license?: Omit<License, "minCores"> & { readonly minCores?: number | undefined };
  readonly powerPrice?: Money;
  readonly budget?: Budget;
  /** The stated value of one dollar. The request's amounts have been converted at it. */
  readonly exchangeRate?: Money;
  readonly overcommit?: number;
  readonly memoryOvercommit?: number;
  /** A share of each host's cores and memory, or amounts of them. */
  readonly hostOverhead?: number | Partial<Resources>;
  readonly maxUtilization?: number;
  readonly storage?: StorageLayout | "shared";
  /** Sizes VMs by what they were measured to use. */
  readonly measuredUse?: boolean;
  /** The fewest hosts that must be able to fail. 0 waives the spare. */
  readonly spares?: number;
  readonly zones?: number;
}
