import type { z } from "zod";
import { batch } from "./demands/batchSection.js";
import { pattern } from "./demands/patternSection.js";
import { requests } from "./demands/requestsSection.js";
import { stream } from "./demands/streamSection.js";
import { corruption } from "./disruption/corruptionSection.js";
import { disruptions } from "./disruption/disruptionsSection.js";
import { standby } from "./failover/standbySection.js";
import { volume } from "./failover/volumeSection.js";
import { fencing } from "./fencing/section/fencingSection.js";
import { maintenance } from "./maintenance/maintenanceSection.js";
import { network } from "./network/section/networkSection.js";
import { commonCause } from "./node/commonCauseSection.js";
import { stalls } from "./node/stallsSection.js";
import { pods } from "./pods/podsSection.js";
import { quorum } from "./quorum/section/quorumSection.js";
import { recovery } from "./recovery/recoverySection.js";
import { autoscaling } from "./repair/autoscalingSection.js";
import { backup } from "./repair/backupSection.js";
import { workingHours } from "./repair/calendar/calendarSection.js";
import { operator } from "./repair/operatorSection.js";
import { spareParts } from "./repair/stock/stockSection.js";
import { replication } from "./replication/replicationSection.js";
import { sites } from "./site/sitesSection.js";
import { storage } from "./storage/storageSection.js";
import { checkpoints } from "./training/checkpointsSection.js";
import { stragglers } from "./training/stragglersSection.js";
import { cascade } from "./work/cascadeSection.js";

/**
 * The scenario sections that cluster mechanisms or work accounts read, by name, in the order in which they are parsed
 * and reported.
 */
export const SECTIONS = {
  standby,
  pods,
  commonCause,
  backup,
  autoscaling,
  operator,
  workingHours,
  spareParts,
  network,
  quorum,
  fencing,
  sites,
  recovery,
  storage,
  volume,
  replication,
  corruption,
  disruptions,
  cascade,
  stalls,
  maintenance,
  checkpoints,
  stragglers,
  stream,
  batch,
  requests,
  pattern,
} as const;

type Sections = typeof SECTIONS;
type Name = keyof Sections;
type Come<N extends Name> = ReturnType<Sections[N]["spec"]>;
/** The names of the sections that may resolve to undefined. */
type Spare = { [N in Name]: undefined extends Come<N> ? N : never }[Name];

/** The schema of each section. All sections are optional. */
export type SectionSchemas = { readonly [N in Name]: z.ZodOptional<Sections[N]["schema"]> };

/** The resolved specification of each section. */
export type SectionSpecs = { readonly [N in Exclude<Name, Spare>]: Come<N> } & { readonly [N in Spare]?: Come<N> };
