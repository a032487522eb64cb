import { Impact } from "../../../cluster/disruption/impact.js";
import { Mark } from "../../../cluster/vocabulary.js";
import { YEAR } from "../../../input/units/time.js";
import { type int, truncated } from "../../../kernel/portable.js";
import { CLASSES, Collected, Column, IS_WITH_WHAT_KEPT_IT, NODE } from "./observation.js";

// Constants of this module, not fields of another's object: the compiler then knows their values in the hot paths.
const { FAULT, DETECTED, LOST, DECLARED, RESTORED, PLANNED, SPLIT, SITE_DECLARED, SITE_TAKEN, DISRUPTED, DATA_LOST } =
  Mark;
const { UNNOTICED, NOTICED } = Mark;
const { MEMBER_LOST, STALL, DEPENDENCY_LOST } = Impact;
const SERVICE_OUTAGE: int = Impact.OUTAGE;
const {
  DATA_LOSSES,
  SPLITS,
  YEARS_VIOLATED,
  DETECTIONS,
  DETECTION_SECONDS,
  SERVICE_OUTAGES,
  SERVICE_SECONDS,
  SERVICE_SQUARES,
  RECOVERIES,
  RECOVERY_SECONDS,
  VIOLATIONS,
  VIOLATION_AHEAD,
  SITE_FAILOVERS,
  MISSION_SITE_FAILOVERS,
  MISSION_SITE_FAILED_OVER,
  MISSION_DATA_LOST,
  OUTAGES_OF,
  VIOLATIONS_OF,
  YEARS_VIOLATED_OF,
  VIOLATION_AHEAD_OF,
  INCIDENTS_OF,
  STRIKES_OF,
  LATE_OF,
  DEARER,
} = Column;
const { DETECTION, RECOVERY, OUTAGE, RECOVERY_OF } = Collected;
const NEVER: number = -1;

/** What lasts longer than a year is met in the next one too, and so on. */
function yearsAfterFirst(seconds: number): number {
  return seconds < YEAR ? 0 : Math.floor(seconds / YEAR);
}

/** What durations go to, one by one. */
export interface Collector {
  add(seconds: number): void;
}

/** Says what outages cost. */
export interface Bill {
  /** A service was down from one time to another, perhaps outside the long run. */
  wasDown(service: int, from: number, until: number): void;
  /** What an outage of so many seconds costs beyond the price of these. */
  dearerBy(seconds: number): number;
}

/**
 * Figures that have a duration: from a fault to its declaration, from there to the service restored, and outages of
 * each service from beginning to end. What begins in the long run is followed to its end, past the horizon too.
 */
export class Paths<D extends Collector> {
  /** The moment at which marks are heard, as told. */
  now: number = 0;
  /** Outages of a service that are still going on and will count. */
  open: int = 0;
  /** For who gives a list: which of the many columns from `OUTAGES_OF` on have been added to. */
  written: int[] | null = null;
  /** Null: nobody asks. */
  bill: Bill | null = null;
  /** By `Collected`, as far as they are wanted. */
  readonly durations: D[] = [];
  /** Longest recovery time by class of disruption, as told. */
  readonly rto: Float64Array = new Float64Array(CLASSES);
  /**
   * Of each service and whole year of the long run, and in it of each class of disruption, the longest recovery from an outage
   * that began then. Seconds.
   */
  readonly worstOfYears: Float64Array;
  /** Of each whole year of the long run the money that outages which began in it cost beyond the price of their seconds. */
  readonly dearerOfYears: Float64Array;

  /** The long run of the present replication. */
  private from: number = 0;
  private end: number = 0;
  private readonly faultAt: Float64Array;
  /** When each fault that node monitoring does not cover happened, by the subject of `Mark.UNNOTICED`. */
  private readonly unnoticedAt: Float64Array;
  private readonly lostAt: Float64Array;
  private readonly declaredAt: Float64Array;
  /** Of each service when it last violated the objective, then of each class when it last did because of that. */
  private readonly violatedAt: Float64Array;
  /** When planned work was last begun before a service was lost: at that very moment, its loss is no violation. */
  private readonly plannedAt: Float64Array;
  /** When an incident was last marked, with its disruption class and its impact. */
  private markedAt: number = NEVER;
  private disruption: int = NODE;
  private impact: int = SERVICE_OUTAGE;
  /** For each service that is down, the disruption class and the impact of the incident that took it down. */
  private readonly lostTo: Int32Array;
  private readonly lostWith: Int32Array;
  /** When an incident was last counted, and its kind. */
  private struckAt: number = NEVER;
  private struckBy: int = NODE;
  private lastDeclared: number = NEVER;
  private lastPlanned: number = NEVER;

  /** All but the row are those of `Sight`. */
  constructor(
    private readonly row: Float64Array,
    services: int,
    private readonly marked: boolean,
    members: int,
    private readonly horizon: number,
    private readonly years: int,
    private readonly fromDisruption: boolean,
  ) {
    this.faultAt = new Float64Array(members);
    this.unnoticedAt = new Float64Array(members + 1);
    this.lostAt = new Float64Array(services);
    this.declaredAt = new Float64Array(services);
    this.violatedAt = new Float64Array(services * (1 + CLASSES));
    this.lostTo = new Int32Array(services);
    this.lostWith = new Int32Array(services);
    this.plannedAt = new Float64Array(services);
    this.worstOfYears = new Float64Array(services * years * CLASSES);
    this.dearerOfYears = new Float64Array(years);
  }

  /** A replication begins, whose long run begins at `from`. */
  begin(from: number): void {
    this.from = from;
    this.end = from + this.horizon;
    this.open = 0;
    this.lastDeclared = NEVER;
    this.lastPlanned = NEVER;
    this.struckAt = NEVER;
    this.markedAt = NEVER;
    this.unnoticedAt.fill(NEVER);
    this.lostAt.fill(NEVER);
    this.violatedAt.fill(Number.NEGATIVE_INFINITY);
    if (this.years > 0) {
      this.worstOfYears.fill(0);
      this.dearerOfYears.fill(0);
    }
  }

  /** The replication is over; services that are down stay so. */
  finish(): void {
    for (let service = 0; service < this.lostAt.length; service++) {
      const from = this.lostAt[service];
      if (from === NEVER) continue;
      if (this.bill) this.bill!.wasDown(service, from, this.end);
      if (this.plannedAt[service] !== from) this.chargeYears(service, from, this.end - from);
    }
  }

  // The time is told beforehand rather than handed on: a number that passes through a call may be put on the heap.
  heard(mark: int, subject: int): void {
    // No switch: a processor foresees its jump less well than a few questions.
    if (mark >= DISRUPTED) {
      if (mark < DATA_LOST) this.disrupted(mark - DISRUPTED);
      else this.dataLost(mark - DATA_LOST);
    } else if (mark === FAULT) this.faultAt[subject] = this.now;
    else if (mark === DETECTED) this.declared(subject);
    else if (mark > RESTORED) this.heardSeldom(mark, subject);
    else if (!this.marked) return;
    else if (mark === LOST) this.serviceLost(subject);
    else if (mark === RESTORED) this.serviceRestored(subject);
    else if (mark === DECLARED && this.declaredAt[subject] === NEVER) this.declaredAt[subject] = this.now;
  }

  private heardSeldom(mark: int, subject: int): void {
    if (mark === PLANNED) this.lastPlanned = this.now;
    if (mark === SPLIT && this.counts(this.now)) this.row[SPLITS]++;
    // From here, and not from the finding of single nodes, somebody knows that the service is to be recovered elsewhere.
    if (mark === SITE_DECLARED && this.lostAt[0] !== NEVER) this.declaredAt[0] = this.now;
    if (mark === SITE_TAKEN) this.siteTaken();
    if (mark === UNNOTICED) this.awaitNotice(subject);
    if (mark === NOTICED) this.noticed(subject);
  }

  private awaitNotice(subject: int): void {
    const { now, faultAt } = this;
    this.unnoticedAt[subject] = now;
    if (subject > 0) return;
    // The nodes that failed with the serving site are detected when the site's loss is, not by their own heartbeats.
    for (let node = 0; node < faultAt.length; node++) if (faultAt[node] === now) faultAt[node] = NEVER;
  }

  private noticed(subject: int): void {
    this.recordDetection(this.unnoticedAt[subject]);
    if (subject === 0) return;
    for (let service = 0; service < this.lostAt.length; service++) {
      if (this.declaredAt[service] === NEVER) this.declaredAt[service] = this.now;
    }
  }

  private dataLost(kind: int): void {
    const { now } = this;
    if (this.counts(now)) this.count(DATA_LOSSES + kind);
    if (now <= this.horizon && IS_WITH_WHAT_KEPT_IT[kind] === 1) this.row[MISSION_DATA_LOST] = 1;
  }

  private siteTaken(): void {
    const { now } = this;
    if (this.counts(now)) this.row[SITE_FAILOVERS]++;
    if (now > this.horizon) return;
    this.row[MISSION_SITE_FAILOVERS]++;
    this.row[MISSION_SITE_FAILED_OVER] = 1;
  }

  /** The whole went down or came back: of a shared service that is all that counts, not the marks of its slots. */
  wholeTurned(down: boolean): void {
    if (this.marked) return;
    if (!down) {
      this.serviceRestored(0);
      return;
    }
    this.serviceLost(0);
    if (this.lastDeclared === this.now) this.declaredAt[0] = this.now;
  }

  /** Where several nodes carry the service, what strikes some at one moment is one incident; what befalls it while it is down is none. */
  private disrupted(incidentKind: int): void {
    const impact = truncated(incidentKind / CLASSES);
    this.classify(impact === DEPENDENCY_LOST ? SERVICE_OUTAGE : impact, incidentKind - impact * CLASSES);
    // These two count only once the service is seen to be down.
    if (impact === DEPENDENCY_LOST || impact === STALL) return;
    if (impact === MEMBER_LOST && this.impact !== MEMBER_LOST) return;
    if (!this.marked && this.lostAt[0] === NEVER && !this.isStruck()) this.incident();
  }

  /** Of several marks at one moment, the one with the most severe impact (the lowest number) classifies the incident. */
  private classify(impact: int, disruption: int): void {
    if (this.markedAt === this.now && impact > this.impact) return;
    this.markedAt = this.now;
    this.impact = impact;
    this.disruption = disruption;
  }

  /** Whether an incident of the current kind has already been counted at this moment. */
  private isStruck(): boolean {
    return this.struckAt === this.now && this.struckBy === this.impact * CLASSES + this.disruption;
  }

  private incident(): void {
    const { now } = this;
    const isOneMore = this.isStruck();
    this.struckAt = now;
    this.struckBy = this.impact * CLASSES + this.disruption;
    if (this.lastPlanned === now || !this.counts(now)) return;
    this.count(INCIDENTS_OF + this.struckBy);
    if (!isOneMore) this.count(STRIKES_OF + this.struckBy);
  }

  private count(column: int, much: number = 1): void {
    const { written } = this;
    if (written) written.push(column);
    this.row[column] += much;
  }

  private collect(which: int, seconds: number): void {
    if (which < this.durations.length) this.durations[which].add(seconds);
  }

  private counts(time: number): boolean {
    return time >= this.from && time < this.end;
  }

  private declared(node: int): void {
    const { now } = this;
    this.lastDeclared = now;
    if (!this.marked && this.lostAt[0] !== NEVER && this.declaredAt[0] === NEVER) this.declaredAt[0] = now;
    this.recordDetection(this.faultAt[node]);
  }

  private recordDetection(from: number): void {
    const { now } = this;
    if (!this.counts(from)) return;
    this.row[DETECTIONS]++;
    this.row[DETECTION_SECONDS] += now - from;
    this.collect(DETECTION, now - from);
  }

  private serviceLost(service: int): void {
    const { now } = this;
    // A model that marks no incidents has only node outages.
    if (this.markedAt !== now) this.classify(SERVICE_OUTAGE, NODE);
    this.lostAt[service] = now;
    this.lostTo[service] = this.disruption;
    this.lostWith[service] = this.impact;
    this.declaredAt[service] = NEVER;
    this.plannedAt[service] = this.lastPlanned;
    if (this.marked || !this.isStruck()) this.incident();
    if (this.counts(now)) this.open++;
  }

  private serviceRestored(service: int): void {
    const { now } = this;
    const from = this.lostAt[service];
    if (from === NEVER) return;
    this.lostAt[service] = NEVER;
    const { bill } = this;
    if (bill) bill.wasDown(service, from, now);
    if (!this.counts(from)) {
      if (this.plannedAt[service] !== from) this.chargeYears(service, from, now - from);
      return;
    }
    this.open--;
    if (now === from) return;
    const { row } = this;
    const seconds = now - from;
    row[SERVICE_OUTAGES]++;
    this.count(OUTAGES_OF + this.lostTo[service]);
    row[SERVICE_SECONDS] += seconds;
    row[SERVICE_SQUARES] += seconds * seconds;
    this.collect(OUTAGE, seconds);
    if (bill) this.dearer(from, bill.dearerBy(seconds));
    const declaredAt = this.declaredAt[service];
    const recovery = declaredAt === NEVER ? seconds : now - declaredAt;
    row[RECOVERIES]++;
    row[RECOVERY_SECONDS] += recovery;
    this.collect(RECOVERY, recovery);
    if (this.plannedAt[service] === from) return;
    const kind = this.lostTo[service];
    const judged = this.fromDisruption ? seconds : recovery;
    const incidentKind = this.lostWith[service] * CLASSES + kind;
    if (judged > this.rto[kind]) {
      this.violated(service, from, kind, judged);
      this.count(LATE_OF + incidentKind);
    }
    this.collect(RECOVERY_OF + incidentKind, judged);
    this.chargeYears(service, from, judged);
  }

  private dearer(from: number, money: number): void {
    this.count(DEARER, money);
    const year = Math.floor((from - this.from) / YEAR);
    if (year < this.years) this.dearerOfYears[truncated(year)] += money;
  }

  private violated(service: int, at: number, kind: int, seconds: number): void {
    const { row } = this;
    const more = yearsAfterFirst(seconds);
    row[VIOLATIONS]++;
    this.count(VIOLATIONS_OF + kind);
    row[VIOLATION_AHEAD] += this.sinceViolation(service, at, more);
    this.count(VIOLATION_AHEAD_OF + kind, this.sinceViolation((1 + kind) * this.lostAt.length + service, at, more));
  }

  /** Years since there was the last one, at most one, and the further ones that this one goes on for. */
  private sinceViolation(one: int, at: number, more: number): number {
    const before = this.violatedAt[one];
    this.violatedAt[one] = at + more * YEAR;
    return Math.min(1, (at - before) / YEAR) + more;
  }

  /** A recovery counts in the year in which the service was lost, and in each further one that it takes. */
  private chargeYears(service: int, from: number, seconds: number): void {
    const kind = this.lostTo[service];
    const begun = Math.floor((from - this.from) / YEAR);
    const last = begun + yearsAfterFirst(seconds);
    for (let year = begun > 0 ? truncated(begun) : 0; year <= last && year < this.years; year++) {
      const first = (service * this.years + year) * CLASSES;
      if (seconds > this.rto[kind]) this.yearViolated(first, kind);
      if (seconds > this.worstOfYears[first + kind]) this.worstOfYears[first + kind] = seconds;
    }
  }

  /** Counts a year, whose classes stand in `worstOfYears` from `first` on, unless it has been counted. */
  private yearViolated(first: int, kind: int): void {
    const { row, rto, worstOfYears } = this;
    if (worstOfYears[first + kind] > rto[kind]) return;
    this.count(YEARS_VIOLATED_OF + kind);
    for (let other = 0; other < CLASSES; other++) if (worstOfYears[first + other] > rto[other]) return;
    row[YEARS_VIOLATED]++;
  }
}
