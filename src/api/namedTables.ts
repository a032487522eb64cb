import type { StatedKey } from "../scenario/question/statedKeys.js";

/** The keys under `tables` whose files the page opens. */
const TABLE_ROLES = ["inventory", "load", "quotes", "tiers", "applications", "restores"] as const;
export type TableRole = (typeof TABLE_ROLES)[number];

/** The files that a key under `tables` names. */
export interface NamedTable {
  readonly key: string;
  readonly role: TableRole;
  readonly paths: readonly string[];
}

/** Lists the tables of a question that the page opens. Without an inventory or a stack, its tiers are applications. */
export function listNamedTables(keys: readonly StatedKey[]): NamedTable[] {
  const hasHosts = keys.some(({ path }) => path === "tables.inventory" || path === "stack");
  return keys.flatMap(({ path, values }) => {
    const role = TABLE_ROLES.find((one) => path === `tables.${one}`);
    return role ? { key: path, role: role === "tiers" && !hasHosts ? "applications" : role, paths: values } : [];
  });
}
