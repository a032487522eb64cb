// The keys of a scenario that describe no system, but what to ask about one. Each has the notation of its flag.

import { z } from "zod";
import { strictObjectSchema } from "../../input/document/quantityFieldSchemas.js";

const scalar = z.union([z.string(), z.number()]);
const one = (description: string) => scalar.optional().describe(description);
const several = (description: string) => z.array(scalar).min(1).optional().describe(description);
const onOff = (description: string) => z.boolean().optional().describe(description);

const subject = (names: readonly [string, ...string[]], description: string) =>
  z.enum(names).optional().describe(description);
/** Its keys are checked where it is parsed. */
const design = z.record(z.string(), z.unknown());

const tables = strictObjectSchema({
  inventory: several("The VMs or pods and their hosts: one file, the files of one export, or a folder from RVTools."),
  load: several("A history of load, for hasim capacity."),
  quotes: several("The models of host to choose from, in one file or several, as with --quotes."),
  model: one("The one quote to buy, by its name, as with --model."),
  tiers: one(
    "The tiers of a recovery or, without an inventory or a stack, the applications to protect, as with --tiers.",
  ),
  applications: one("The applications to protect, if the file has other subjects too."),
  restores: one("Timed restores, as with --restores."),
  outages: one("The outage history that hasim run compares the model with, as with --history."),
  measured: one("The request log of a real drill, as with --measured."),
  columns: several("The roles of columns, as with --columns."),
  sheet: several("The sheets of a workbook to read, as with --sheet."),
  cluster: one("The one cluster of the inventory to use, as with --cluster."),
  loadUnit: one("What the values of the history of load are, as with --load-unit."),
}).describe("The tables that the jobs read, by paths relative to this file, such as {inventory: vms.csv}. Optional.");

const purchase = strictObjectSchema({
  host: several("The models to buy, such as 'cores=64,memory=1TB,price=$34k'."),
  owned: one("The hosts that stay in service: all, a number, or count=4,cores=32,memory=512GB."),
  license: one("The licenses, such as '$350/core/y,min=16; backup=$90/vm/y', or none."),
  extraCost: one("Further lines of the bill, such as 'switches=$12k; monitoring=$3k/y'."),
  powerPrice: one("The price of a kWh, with cooling."),
  budget: one("The most that the first order may cost, such as $300k, or the hosts in a year, such as $80k/y."),
  growth: one("The yearly growth, such as 10%."),
  horizon: one("The period to plan for, such as 5y."),
  spares: one("The fewest spare hosts to keep."),
  maxUtilization: one("The highest utilization of the hosts that survive a failure, such as 80%."),
  overcommit: one("The number of vCPUs per physical core."),
  memoryOvercommit: one("The configured memory of the VMs per unit of a host's memory, such as 1.25."),
  hostOverhead: one("What each host needs for itself, such as 10%, cores=4,memory=32GB or gke."),
  measuredUse: onOff("If true, the VMs are sized by their measured use."),
  zones: one("The number of zones to spread the hosts over."),
  platform: one("The platform of the hosts, such as vsphere."),
  storage: one("Where the data is, such as san or vsan,raid5."),
  arrayPrice: one("The price of the storage array, such as $45k."),
  witness: one("With node, disk or cloud, two hosts and a witness are allowed. With none, they are ruled out."),
  delivery: one("The time from an order until its hosts serve."),
  orderEvery: one("Groups later orders by year or quarter."),
  from: one("The start date, such as 2027-01-15."),
}).describe(
  "The terms of a purchase. Each key has the notation and the default of the flag of hasim capacity with its name. Optional.",
);

const compare = strictObjectSchema({
  subject: subject(["architectures", "designs"], "What to compare, if the file has both. Default: designs."),
  designs: z.array(design).min(1).optional().describe("The designs to compare, each written as a scenario."),
  architectures: several("The architectures to compare, such as [single, active-passive]."),
  platforms: several("The platforms to compare, such as [patroni, pacemaker]."),
  nodes: several("The numbers of nodes to compare, such as [3, 5]."),
  spares: several("The numbers of spares to compare, such as [1, 2]."),
  zones: several("The numbers of zones to compare, such as [1, 3]."),
  sites: several("The numbers of sites to compare, such as [1, 2]."),
  regions: several("The numbers of regions to compare, such as [1, 2]."),
  services: one("The number of services that every design must run."),
  peak: one("The load in the busiest hour, as a multiple of the demand, such as 2."),
  state: one("Whether the compared service is stateful or stateless."),
  safeguards: onOff("If true, the compared architectures have the usual safeguards."),
  waive: several("The safeguards that they do without, such as [backup]."),
}).describe("The designs that hasim compare builds from this scenario. Optional.");

const plan = strictObjectSchema({
  subject: subject(
    ["service", "applications", "site"],
    "What to plan for, if the file has several subjects. With site, it is the recovery of the inventory.",
  ),
  budget: one("The budget of the plan, such as $50k/y."),
  architecture: one("The only architecture to consider for the service, as with --arch."),
  nodes: one("The only number of nodes to consider for the service, as with --nodes."),
}).describe("The values that only hasim plan uses. Optional.");

const capacity = strictObjectSchema({
  subject: subject(["inventory", "load"], "What to buy for, if the file has both. Default: the load."),
  platforms: several("The platforms to compare for the inventory, such as [vsphere, proxmox]."),
  demand: one("The peak load, such as 4000/s."),
  capacityPerNode: one("The load that one host carries, such as 900/s."),
  availability: one("The availability target for the load."),
  growth: one("The yearly growth of the load, such as 20%."),
  zones: one("The number of zones to spread the hosts over."),
  host: one("The model to buy, such as 'cores=16,price=$9k'."),
  owned: one("The number of hosts that stay in service."),
  license: one("The licenses, such as '$350/core/y'."),
  maxUtilization: one("The highest utilization of the hosts that survive a failure, such as 80%."),
  latencyP99: one("The target for the 99th percentile of the latency, such as 2s."),
  requestTime: one("The mean time of a request, such as 400ms."),
  horizon: one("The period to plan for, such as 5y."),
  delivery: one("The time from an order until its hosts serve."),
}).describe(
  "The values that only hasim capacity uses. All keys but subject and platforms describe a load, and have the notation and the default of their flags. Optional.",
);

const simulation = strictObjectSchema({
  method: one("How to compute the result: auto, monte-carlo, rare-event, exact or episodes."),
  runs: one("The number of simulation runs, or auto."),
  length: one("The simulated time in each run."),
  precision: one("The width of the confidence interval at which to stop, such as 5%."),
  maxEvents: one("The number of simulated events at which to stop."),
  maxTime: one("The real time after which to stop, such as 10s."),
  phases: several("The Erlang phases of a delay for the exact solver, such as detection=4."),
  maxStates: one("The maximum number of states for the exact solver."),
}).describe("How hasim run and hasim compare compute. Each key has the default of the flag with its name. Optional.");

const history = strictObjectSchema({
  service: one("The one service of the history to use, as with --history-service."),
  since: one("The first day that the history covers."),
  until: one("The last day that the history covers."),
  impact: one("The lowest severity that counts as an outage."),
  planned: onOff("If true, planned maintenance counts as downtime."),
  dates: one("The order of day, month and year in ambiguous dates."),
  columns: several("The roles of its columns, such as start=Seen."),
  severities: one("Your severity labels, such as red=critical,amber=minor."),
  timezone: one("The time zone, such as Europe/Berlin."),
  skipIncomplete: onOff("If true, the history is read even if most rows are incomplete."),
}).describe("How hasim run reads tables.outages. Each key has the default of the flag with its name. Optional.");

/** Schema of a `drill` section without a platform of its own. It drills the design of the scenario. */
export const drillQuestionSchema = strictObjectSchema({
  fault: several("The faults to inject, or all, as with --fault."),
  for: one("The duration of a temporary fault."),
  trials: one("The number of times that the fault is simulated."),
  thresholds: several("The conditions for passing, such as ttr p99 < 5s."),
  faultAt: one("When the first fault happened in tables.measured, as with --fault-at."),
  timeUnit: one("The unit of the times in tables.measured."),
  latencyUnit: one("The unit of the latencies in tables.measured."),
  columns: several("The roles of the columns of tables.measured."),
}).describe("The flags of hasim drill, for the design of this scenario.");

/** The top-level keys that only a question has. */
export const QUESTION_FIELDS = {
  zones: one("Spreads the nodes evenly over this many availability zones, as --zones does. Optional."),
  regions: one("Spreads the nodes evenly over this many regions, as --regions does. Optional."),
  tables: tables.optional(),
  purchase: purchase.optional(),
  run: design.optional().describe("A design that only hasim run and hasim drill use, written as a scenario. Optional."),
  compare: compare.optional(),
  plan: plan.optional(),
  capacity: capacity.optional(),
  simulation: simulation.optional(),
  history: history.optional(),
};

/** Schema of all keys that never reach the model. `sites` is among them if it is a number, and `drill` if it names no platform. */
export const questionSchema = strictObjectSchema({
  ...QUESTION_FIELDS,
  sites: scalar.optional(),
  drill: drillQuestionSchema.optional(),
});
