// A question of the corpus, and its command.

/** The targets of a question. A larger value is laxer, and an absent one is the laxest. Times are in seconds. */
export interface Targets {
  /** The RTO for every cause. */
  readonly rto?: number;
  /** The RTOs for a failed server and a lost site, in place of `rto`. */
  readonly serverRto?: number;
  readonly siteRto?: number;
  readonly rpo?: number;
  /** The share of time that the service may be down. */
  readonly unavailability?: number;
  /** In dollars a year. */
  readonly budget?: number;
}

export type TargetName = keyof Targets;

export interface Question {
  /** The command and the flags that describe the system, such as `plan --data-size 2TB`. */
  readonly subject: string;
  /** The flags that set prices. */
  readonly prices: string;
  readonly targets: Targets;
  /** Present if a target lies beside a computed figure, such as "rto 1% under limit 2". It stays when that figure moves. */
  readonly edge?: { readonly name: string; readonly start: Targets };
  /** Whether the plan of a cluster gets its default screen in any case. Otherwise only a sample of plans does. */
  readonly hasScreen?: boolean | undefined;
}

/** Questions about one subject: each set of targets at each price. */
export interface Series {
  readonly subject: string;
  readonly targets: readonly Targets[];
  /** Default: the subject's own. */
  readonly prices?: readonly string[];
  /** For each of these targets, how many computed limits to ask about, from the first question down. */
  readonly edges?: Readonly<Partial<Record<TargetName, number>>>;
  readonly hasScreens?: boolean;
}

export interface System {
  /** The name of its file in `answers/`. */
  readonly name: string;
  readonly series: readonly Series[];
}

/** Lists the questions of a series that have round targets. */
export const listRoundQuestions = ({ subject, targets, prices = [""], hasScreens }: Series): Question[] =>
  prices.flatMap((price) => targets.map((one) => ({ subject, prices: price, targets: one, hasScreen: hasScreens })));

const UNITS = { d: 86_400, h: 3600, m: 60 };

function formatTime(seconds: number): string {
  const unit = Object.entries(UNITS).find(([, size]) => seconds >= size && seconds % size === 0);
  return unit ? `${seconds / unit[1]}${unit[0]}` : `${seconds}s`;
}

function formatTargets({ rto, serverRto, siteRto, rpo, unavailability, budget }: Targets): string[] {
  const byCause = [
    ...(serverRto === undefined ? [] : [`node=${formatTime(serverRto)}`]),
    ...(siteRto === undefined ? [] : [`site=${formatTime(siteRto)}`]),
  ];
  return [
    ...(rto === undefined ? [] : [`--rto ${formatTime(rto)}`]),
    ...(byCause.length === 0 ? [] : [`--rto ${byCause.join(",")}`]),
    ...(rpo === undefined ? [] : [`--rpo ${formatTime(rpo)}`]),
    ...(unavailability === undefined ? [] : [`--availability ${Number((100 - 100 * unavailability).toFixed(10))}%`]),
    ...(budget === undefined ? [] : [`--budget '$${budget}/y'`]),
  ];
}

/** Writes a question as it is typed after `hasim`, in the root of the repository. */
export const formatCommand = ({ subject, prices, targets }: Question): string =>
  [subject, ...formatTargets(targets), prices].filter(Boolean).join(" ");

/** Names a question in the store. The name of one at an edge holds no computed figure. */
export const nameQuestion = ({ edge, ...question }: Question): string =>
  edge ? `${formatCommand({ ...question, targets: edge.start })} # ${edge.name}` : formatCommand(question);

/** Splits a command into its arguments, as a shell does. Only single quotes are understood. */
export const splitCommand = (command: string): string[] =>
  command.match(/(?:'[^']*'|[^\s'])+/g)!.map((word) => word.replaceAll("'", ""));

/** Whether two questions differ only in their targets, and none of the first one's is stricter. */
export function isLaxer(one: Question, other: Question): boolean {
  if (one === other || one.subject !== other.subject || one.prices !== other.prices) return false;
  return Object.entries(one.targets).every(
    ([name, value]) => value >= (other.targets[name as TargetName] ?? Number.NaN),
  );
}

/** Whether a question is the plan of one cluster from flags alone, and not that of a stack or an inventory. */
export const isClusterPlan = ({ subject }: Pick<Question, "subject">): boolean => /^plan($| --)/.test(subject);
