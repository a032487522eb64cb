import type { DesignName } from "./records.js";

/** The same scenario for every service: an architecture and nothing else. */
export const DEFAULT_DESIGN = "architecture: active-active";

const listZones = (nodes: string): string =>
  `[${["a", "b", "c"].map((name) => `{name: ${name}, kind: zone${nodes}}`).join(", ")}]`;

/**
 * Sketches of what each service runs, with presets for everything else. None is fitted to a record.
 * The designs behind the status pages and the probed sites are unknown, so each group has one typical design.
 */
export const SKETCHES: Readonly<Record<DesignName, string>> = {
  status: `
architecture: active-active
nodes: 6
service: {need: 4}
state: stateless
sites: ${listZones(", nodes: 2")}
prices: cloud
environment: cloud`,
  probe: `
architecture: single
prices: cloud
environment: cloud`,
  moj: `
architecture: active-active
nodes: 6
service: {need: 4}
state: stateless
platform: {name: kubernetes}
sites: ${listZones(", nodes: 2")}
prices: cloud
environment: cloud`,
  gitlab: `
stack:
  sites: ${listZones("")}
  services:
    web: {architecture: active-active, nodes: 3, in: [a, b, c], state: stateless, dependsOn: [database, cache, git]}
    database: {architecture: active-passive, in: {a: 1, b: 1}, platform: {name: patroni}}
    cache: {architecture: active-passive, in: {b: 1, c: 1}, platform: {name: sentinel}}
    git: {architecture: single, in: {c: 1}}
prices: cloud
environment: cloud`,
  github: `
stack:
  services:
    web: {architecture: active-active, nodes: 6, service: {need: 4}, state: stateless, dependsOn: [database, git]}
    database: {architecture: active-passive, platform: {name: orchestrator}}
    git: {architecture: quorum}
environment: datacenter`,
  wynton: `
architecture: active-passive
storage: raid
environment: server-room`,
};
