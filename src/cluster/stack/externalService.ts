import type { Distribution } from "../../kernel/distributions/distribution.js";
import { exponential } from "../../kernel/distributions/exponential.js";
import type { ActivityScheduler, Model } from "../../kernel/stochasticModel.js";
import { createWorldStateLayout } from "../../kernel/worldStateLayout.js";
import { failureCauseIndex } from "../disruption/failureCause.js";
import { IncidentEffectKind, incidentKindIndex } from "../disruption/incidentEffectKind.js";
import { DISRUPTION_CLASS_BY_DOMAIN_KIND, type FailureDomainList } from "../failureDomains/failureDomainSpec.js";
import { ObserverEventKind } from "../nodeRolesAndEventKinds.js";

/** Where an external service runs. */
export interface ExternalServiceHosting {
  /** All failure domains of the stack. */
  readonly domains: FailureDomainList;
  /** The indices of the domains that host the service. It is down while all of them are. */
  readonly hosts: readonly number[];
  /** The time to fail over when the first host goes down. If absent, that causes no downtime. */
  readonly failover?: Distribution | undefined;
}

/** Lists the indices of the domains that can fail and that host a service or enclose one that does. */
export function listFailingHostDomains({ domains, hosts }: ExternalServiceHosting): number[] {
  const found = new Set<number>();
  for (const host of hosts)
    for (let at = host; at >= 0; at = domains[at]!.within) if (domains[at]!.fails) found.add(at);
  return [...found].sort((a, b) => a - b);
}

const FAILS = 0;
const RECOVERS = 1;
const DOMAIN_FAILS = 2;
const DOMAIN_RECOVERS = 3;
const FAILED_OVER = 4;

/**
 * Builds the model of a third-party service, of which only the unavailability and the outage duration are known. It
 * fails at random: with mean outage r and unavailability u, the mean time to failure is r(1 − u)/u. Failures of the
 * domains that host it come on top of that.
 */
export function buildExternalServiceModel(
  unavailability: number,
  outage: Distribution,
  hosting?: ExternalServiceHosting,
): Model {
  const layout = createWorldStateLayout([{ name: "external", size: 1, fields: { down: "value" } }]);
  const life = unavailability > 0 && exponential({ mean: (outage.mean * (1 - unavailability)) / unavailability });
  const model: Model = {
    layout,
    activities: [
      { name: "externalFails", group: 0, clock: true },
      { name: "externalMended", group: 0 },
    ],
    choices: [],
    levels: ["down", "serviceDown"],
    causes: [],
    services: { count: 1, marked: false },
    renews: true,
    newWorld: (cells = new Int32Array(layout.size)) => ({ cells }),
    begin(_, scheduler) {
      if (life) scheduler.start(FAILS, 0, life);
    },
    fire(activity, _, { cells }, scheduler) {
      cells[0] = activity === FAILS ? 1 : 0;
      if (activity === FAILS) scheduler.start(RECOVERS, 0, outage);
      else if (life) scheduler.start(FAILS, 0, life);
    },
    measure({ cells }, rewards) {
      rewards.fill(cells[0]!);
    },
    attribute() {},
  };
  return hosting ? withHostDomains(model, hosting) : model;
}

/** The cells of a hosted service: its own outage, a failover in progress, and then one for each domain. */
const DOWN = 0;
const FAILING_OVER = 1;
const FIRST_DOMAIN = 2;

/**
 * Adds the failures of the hosting domains to an external service. Their activities are named like those of a cluster,
 * so that one clock can drive a domain for all the services in it.
 */
function withHostDomains(own: Model, hosting: ExternalServiceHosting): Model {
  const { domains, hosts, failover } = hosting;
  const failing = listFailingHostDomains(hosting);
  const layout = createWorldStateLayout([
    { name: "external", size: 1, fields: { down: "value", failingOver: "value" } },
    { name: "domain", size: domains.length, classes: domains.map((_, domain) => domain), fields: { down: "value" } },
  ]);
  const incidentMarks = domains.map(
    ({ kind }) =>
      ObserverEventKind.DISRUPTED +
      incidentKindIndex(IncidentEffectKind.OUTAGE, failureCauseIndex(DISRUPTION_CLASS_BY_DOMAIN_KIND[kind])),
  );

  function isLost(cells: Int32Array, host: number): boolean {
    for (let at = host; at >= 0; at = domains[at]!.within) if (cells[FIRST_DOMAIN + at] === 1) return true;
    return false;
  }

  function isDownWithHosts(cells: Int32Array): boolean {
    if (cells[FAILING_OVER] === 1) return true;
    for (let i = 0; i < hosts.length; i++) if (!isLost(cells, hosts[i]!)) return false;
    return true;
  }

  function failDomain(cells: Int32Array, domain: number, scheduler: ActivityScheduler): void {
    const wasActive = !isLost(cells, hosts[0]!);
    cells[FIRST_DOMAIN + domain] = 1;
    scheduler.start(DOMAIN_RECOVERS, domain, domains[domain]!.fails!.repair);
    if (failover && wasActive && isLost(cells, hosts[0]!)) {
      cells[FAILING_OVER] = 1;
      scheduler.start(FAILED_OVER, 0, failover);
    }
    if (isDownWithHosts(cells)) scheduler.mark(incidentMarks[domain]!, 0);
  }

  function recoverDomain(cells: Int32Array, domain: number, scheduler: ActivityScheduler): void {
    cells[FIRST_DOMAIN + domain] = 0;
    scheduler.start(DOMAIN_FAILS, domain, domains[domain]!.fails!.life);
    if (isLost(cells, hosts[0]!)) return;
    cells[FAILING_OVER] = 0;
    scheduler.cancel(FAILED_OVER, 0);
  }

  return {
    ...own,
    layout,
    activities: [
      ...own.activities,
      { name: "domainFails", group: 1, clock: true },
      { name: "domainMended", group: 1 },
      { name: "siteFailedOver", group: 0, reaction: true },
    ],
    renews: failing.every((domain) => domains[domain]!.fails!.life.kind === "exponential"),
    newWorld: (cells = new Int32Array(layout.size)) => ({ cells }),
    begin(world, scheduler) {
      own.begin(world, scheduler);
      for (const domain of failing) scheduler.start(DOMAIN_FAILS, domain, domains[domain]!.fails!.life);
    },
    fire(activity, subject, world, scheduler) {
      if (activity === DOMAIN_FAILS) failDomain(world.cells, subject, scheduler);
      else if (activity === DOMAIN_RECOVERS) recoverDomain(world.cells, subject, scheduler);
      else if (activity === FAILED_OVER) world.cells[FAILING_OVER] = 0;
      else own.fire(activity, subject, world, scheduler);
    },
    measure({ cells }, rewards) {
      rewards.fill(cells[DOWN] === 1 || isDownWithHosts(cells) ? 1 : 0);
    },
  };
}
