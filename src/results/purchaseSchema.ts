import { z } from "zod";
import {
  type InferReadonlySchemaType,
  numberSchema,
  stringListSchema,
  stringSchema,
} from "../kernel/statistics/estimateSchemas.js";
import { verdictSchema } from "../objectives/objectiveResultSchemas.js";
import { resourceNeedsField } from "./arithmeticSchemas.js";
import { allowedDowntimeField } from "./assessmentSchema.js";
import { hostDesignSchema } from "./hostDesignSchema.js";
import { purchaseObligationsField } from "./obligationSchema.js";
import { survivalRowSchema } from "./survivalResult.js";

export const COST_KINDS = ["hardware", "licenses", "support", "power", "other"] as const;

const after = numberSchema.describe("Seconds from now until the order must be placed.");
const date = stringSchema.nullable().describe("The same as a date, if --from is set.");
const limit = z.enum(["cores", "memory", "gpus", "storage", "requests"]).nullable();
const isLimitedByPods = z
  .boolean()
  .exactOptional()
  .describe("True if the nodes' limit on pods is reached before that resource runs out.");
const isRented = z
  .boolean()
  .exactOptional()
  .describe("True if the hosts are rented. Its orders are then the months in which hosts are added.");
const vendor = stringSchema.exactOptional();
const totalCost = numberSchema.describe("All orders, plus the yearly costs until the horizon, without downtime.");
const downtimePerYear = numberSchema.describe("Seconds per year for one VM or service, in the scope that decides.");
const downtimeCostPerYear = numberSchema
  .nullable()
  .describe("For a load, it includes lost data, SLA credits and a lost site. Null if no loss has a price.");

const order = z.object({
  after,
  date,
  arrivesAfter: numberSchema.describe("Seconds from now until these hosts serve. The first order counts from now."),
  hosts: numberSchema.describe("Hosts to buy."),
  totalHosts: numberSchema.describe("Hosts in service once they have arrived."),
  cost: numberSchema.describe("Their one-time price. The first order includes that of an array."),
});

const size = z.object({
  spares: numberSchema.describe("Hosts that can be down at once: 1 for N+1."),
  hosts: numberSchema,
  price: numberSchema.describe("The one-time price of the hosts that are not owned yet."),
  costPerYear: numberSchema.describe("That price over the depreciation period, plus the yearly costs."),
  downtimePerYear,
  maxDowntimePerYear: numberSchema
    .exactOptional()
    .describe("An upper bound, if no outage of this size was sampled. downtimePerYear then counts none of them."),
  hostDowntimePerYear: numberSchema.describe("The part of it from failures and maintenance of hosts and their zones."),
  maintenanceDowntimePerYear: numberSchema.describe("The part of that while a host is patched, which run leaves out."),
  downtimeCostPerYear,
  meetsTarget: z
    .boolean()
    .nullable()
    .describe("Null without a target, or if a doubt about a table or the storage leaves it open."),
  verdict: verdictSchema.exactOptional().describe("On the availability target, for the nodes of a load."),
  allowedDowntimePerYear: allowedDowntimeField,
  lacksHeadroom: z
    .boolean()
    .exactOptional()
    .describe("For nodes that share a load: whether the others are too busy after a loss."),
  lacksQuorum: z
    .boolean()
    .exactOptional()
    .describe(
      "For a load on a platform: whether the loss of a node or a zone leaves too few nodes for its quorum or its copies.",
    ),
  missesLatency: z.boolean().exactOptional().describe("For a load with a p99 target: whether this size misses it."),
  paysAbovePerMinute: numberSchema
    .nullable()
    .describe(
      "The cost of a minute with everything down above which this size beats the previous one. Null for the first size, and if it saves no downtime.",
    ),
});

const quote = z.object({
  name: stringSchema,
  vendor,
  isRented,
  hosts: numberSchema.describe("Hosts needed now, spares included."),
  clusters: numberSchema.exactOptional().describe("The equal clusters that they form, if there are several."),
  limit,
  isLimitedByPods,
  hostsNow: numberSchema.describe("Hosts to order now."),
  hardware: numberSchema.describe("Their one-time price, with that of the licenses."),
  licensesPerYear: numberSchema.describe("For the hosts in service after the first order."),
  licenses: z
    .object({
      now: numberSchema.describe("Their part of hardware."),
      totalCost: numberSchema.describe("Their part of totalCost."),
    })
    .exactOptional()
    .describe("Absent if no license is paid."),
  totalCost,
  downtimePerYear,
  downtimeCostPerYear,
  meanDowntimeCostPerYear: numberSchema
    .exactOptional()
    .describe("Its mean until the horizon, which then ranks the quote. Only with growth and a waived spare."),
  missesTargets: z.boolean().exactOptional().describe("True if it meets fewer targets than the chosen quote."),
});

const line = z.object({
  after,
  date,
  item: stringSchema,
  kind: z.enum(COST_KINDS),
  quantity: numberSchema,
  unitPrice: numberSchema,
  years: numberSchema.nullable().describe("How long a yearly price is paid. Null for a one-time price."),
  cost: numberSchema.describe("The lines add up to totalCost."),
  basis: z
    .enum(["list", "estimate"])
    .exactOptional()
    .describe("For a default license: its list price, or an estimate of a price that is not public."),
});

/** The schema of `columns` in the results of `hasim capacity`. */
export const columnsField = z
  .array(
    z.object({
      file: stringSchema,
      sheet: stringSchema.nullable(),
      column: stringSchema.describe("Its letter, as in a spreadsheet."),
      header: stringSchema,
      role: stringSchema.nullable().describe("As in --columns. Null if it was not used."),
      unit: stringSchema.nullable().describe("Null if its values have none, or each states its own."),
    }),
  )
  .exactOptional()
  .describe("How the columns of each table were read. For a known export, only those that were used.");

/** The schema of `purchase` in the results of `hasim capacity`. */
export const purchaseSchema = z
  .object({
    model: stringSchema.describe("The name of the chosen quote."),
    vendor,
    isRented,
    host: z
      .object({ cores: numberSchema, memoryBytes: numberSchema, gpus: numberSchema, storageBytes: numberSchema })
      .exactOptional()
      .describe("The size of that model; 0 where it is not stated. Absent for a load."),
    hosts: numberSchema.describe("Hosts needed now, spares and owned hosts included."),
    split: z
      .object({
        clusters: numberSchema,
        hostsPerCluster: numberSchema.describe("Now, with its own spares."),
        limitedBy: stringSchema.describe("The platform or the storage product that allows no larger cluster."),
        mostHosts: numberSchema.describe("Its largest cluster."),
      })
      .exactOptional()
      .describe(
        "Only if the hosts form several equal clusters. Hosts and prices are then totals, and spares are those of each cluster.",
      ),
    antiAffinity: z
      .object({
        workloads: numberSchema.describe("Those in any group."),
        largestGroup: numberSchema,
        addsHosts: z.boolean().describe("True if fewer hosts would do without the groups."),
      })
      .exactOptional()
      .describe("Only if some VMs or pods must not share a host. They stay apart after a loss too."),
    hostsForGrowth: numberSchema.describe("The part of them for the growth until a later order could arrive."),
    hostsToRebuild: numberSchema
      .exactOptional()
      .describe("The fewest hosts whose storage is redundant again after losing one."),
    minimumHosts: numberSchema.describe("Hosts that carry the load while none is down: the N of N+1."),
    ownedHosts: numberSchema,
    needs: resourceNeedsField,
    spares: numberSchema
      .exactOptional()
      .describe("The hosts that may be down while the others stay within maxUtilization."),
    withoutSpare: z
      .object({
        model: stringSchema,
        hosts: numberSchema,
        saving: numberSchema.describe("Until the horizon, after the cost of the added downtime."),
      })
      .exactOptional()
      .describe(
        "A cheaper purchase that meets the same targets, but lacks a spare now or later. Only if downtime has a price.",
      ),
    basis: z
      .enum(["spare", "waived", "quorum", "ceiling", "zone", "target", "cost", "downtime"])
      .describe("What decides the hosts beyond minimumHosts."),
    limit: limit.describe("The resource that runs out first. Null if none is limited."),
    isLimitedByPods,
    utilization: z
      .record(stringSchema, numberSchema)
      .describe("The share of each resource in use with the largest host down, or with none down if none is spare."),
    zoneLossUtilization: z
      .record(stringSchema, numberSchema)
      .exactOptional()
      .describe("The same with the largest zone down. Only for an inventory that must survive the loss of one."),
    currency: stringSchema,
    growth: numberSchema.describe("Annual growth of the demand, as a fraction."),
    horizon: numberSchema.describe("The planning period, in seconds."),
    delivery: numberSchema.describe("Seconds from an order until its hosts serve."),
    orderEvery: numberSchema.describe("Seconds of growth that each later order covers."),
    orders: z.array(order).describe("In order of time. Empty if the owned hosts last until the horizon."),
    totalCost,
    sizes: z.array(size).describe("N+0, N+1, N+2… for today's demand."),
    quotes: z
      .array(quote)
      .describe(
        "The first is the chosen one. They are ranked by totalCost plus the cost of downtime, unless a target or a budget rules out the best.",
      ),
    otherGrowth: z
      .array(
        z.object({
          growth: numberSchema,
          hostsNow: numberSchema.describe("Hosts to order now."),
          nextOrderAfter: numberSchema.nullable().describe("Seconds until the first later order. Null without one."),
          finalHosts: numberSchema,
          totalCost,
        }),
      )
      .describe("The plan with half and with double the growth. Empty without growth."),
    demandUnit: stringSchema.describe("The unit of series, such as vCPUs, GiB or requests/s."),
    series: z
      .array(z.object({ after: numberSchema, date, demand: numberSchema, usable: numberSchema, hosts: numberSchema }))
      .describe("Demand, and the most that the hosts carry while keeping their spares, from each time on."),
    billOfMaterials: z.array(line),
    obligations: purchaseObligationsField,
    designs: z
      .array(hostDesignSchema)
      .exactOptional()
      .describe("For an inventory, the best design of each kind. The first is the chosen one."),
    arrayBreakEven: z
      .object({ price: numberSchema, array: numberSchema, rival: numberSchema })
      .exactOptional()
      .describe(
        "The price of one array below which a design with it costs less than its rival. Both are indexes into designs.",
      ),
    faults: z
      .array(survivalRowSchema)
      .exactOptional()
      .describe("For an inventory, what the chosen design survives, as in drill --fault all."),
    isHostAssumed: z.boolean().exactOptional().describe("True if neither the inventory nor a quote describes a host."),
    leavesOut: stringListSchema.exactOptional().describe("For an inventory, the costs that are not priced."),
  })
  .meta({ id: "Purchase", description: "What to order now and later, and what it costs." });

/** The schema of `purchase` in the run or the plan of a training job. */
export const jobPurchaseField = purchaseSchema
  .exactOptional()
  .describe("The order for the servers of a training job. Only from hasim capacity.");

/** What to order now and later, and what it costs. */
export interface PurchasePlan extends InferReadonlySchemaType<typeof purchaseSchema> {}
export type PurchaseOrder = PurchasePlan["orders"][number];
export type PurchaseSize = PurchasePlan["sizes"][number];
export type BillOfMaterialsLine = PurchasePlan["billOfMaterials"][number];
