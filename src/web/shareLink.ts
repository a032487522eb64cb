import { TABS, type Tab } from "./forms/views.js";
import { migratePanelsToTabs, type OlderForms } from "./linkMigrations.js";

/** A fault in the form of a scenario's `experiment.faults`. */
export interface ScheduledFault {
  readonly at: string;
  readonly kind: string;
  readonly target?: string | readonly string[];
  readonly for?: string;
  readonly destroys?: boolean;
}

/** What the page plays: a scenario, the faults to inject and, for a stack, the service. */
export interface PlaybackScenarioAndFaults {
  /** The scenario's text, including the seed. */
  readonly scenario: string;
  /** The faults to inject. Default: those of the scenario, or else the loss of a server. */
  readonly faults?: readonly ScheduledFault[] | undefined;
  /** The service of a stack that is played. */
  readonly service?: string | undefined;
  /** What has failed in the diagram of a stack, and for how many seconds. */
  readonly outage?: { readonly targets: readonly string[]; readonly seconds: number } | undefined;
}

/** What a link or a saved page carries: the question, and what is on display. A link of versions 1 to 4 has forms instead. */
export interface ShareLinkState extends OlderForms {
  readonly question?: { readonly text: string } | undefined;
  /** Default: Simulate. */
  readonly tab?: Tab;
  /** What Simulate plays. Its scenario need not be the question's. */
  readonly setting?: PlaybackScenarioAndFaults | undefined;
  /** The setup before the last change, which is shown for comparison. */
  readonly before?: PlaybackScenarioAndFaults | undefined;
  /** The playback time in seconds. If omitted, the page plays from the start. */
  readonly moment?: number;
}

/** When `ShareLinkState` changes incompatibly, add a migration from the previous version here. */
const MIGRATIONS: readonly ((old: never) => unknown)[] = [
  migratePanelsToTabs,
  // Versions 3 to 5 only add fields. An earlier page must refuse them, or it would answer another question.
  (state) => state,
  (state) => state,
  (state) => state,
];
const VERSION = MIGRATIONS.length + 1;

const pipeThrough = (bytes: BlobPart, stream: CompressionStream | DecompressionStream): Response =>
  new Response(new Blob([bytes]).stream().pipeThrough(stream));

/** Encodes the page state as a URL fragment, including the `#`. */
export async function encodeShareLink(state: ShareLinkState): Promise<string> {
  const packed = new Uint8Array(
    await pipeThrough(JSON.stringify(state), new CompressionStream("deflate")).arrayBuffer(),
  );
  const base64 = btoa(Array.from(packed, (byte) => String.fromCharCode(byte)).join(""));
  return `#v${VERSION}.${base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "")}`;
}

/**
 * Decodes the page state from a URL fragment.
 * @throws Error with a message for the user on why the link does not open.
 */
export async function decodeShareLink(hash: string): Promise<ShareLinkState> {
  const [, version, base64 = ""] = /^#v([1-9]\d*)\.([\w-]+)/.exec(hash) ?? [];
  if (Number(version) > VERSION)
    throw new Error("This link was made by a newer version of hasim. Open it in a page written by that version.");
  const sent = await unpack(base64)
    .then((data) => MIGRATIONS.slice(Number(version) - 1).reduce((old, migrate) => migrate(old as never), data))
    .catch(() => undefined);
  if (!isSharedState(sent)) throw new Error("This link is truncated or damaged. Ask the sender for a new one.");
  return sent;
}

async function unpack(base64: string): Promise<unknown> {
  const packed = Uint8Array.from(atob(base64.replaceAll("-", "+").replaceAll("_", "/")), (char) => char.charCodeAt(0));
  return new Response(pipeThrough(packed, new DecompressionStream("deflate")).body!.pipeThrough(limitSize())).json();
}

/** Deflate expands up to a thousandfold, so a link could otherwise take gigabytes. */
const MAX_UNPACKED_BYTES = 64 * 1024 * 1024;

function limitSize(): TransformStream<Uint8Array, Uint8Array> {
  let bytes = 0;
  return new TransformStream({
    transform(chunk, controller) {
      bytes += chunk.length;
      if (bytes > MAX_UNPACKED_BYTES) throw new Error("the link is too large");
      controller.enqueue(chunk);
    },
  });
}

const isText = (value: unknown): boolean => typeof value === "string";
const isForm = (value: unknown): boolean => value instanceof Object && Object.values(value).every(isText);
const isListOf = (value: unknown, isItem: (item: never) => boolean): boolean =>
  Array.isArray(value) && value.every((item) => isItem(item as never));

/** Checks only the shape of the data. The engine validates the texts and faults. */
function isSharedState(data: unknown): data is ShareLinkState {
  const { tab = "simulate", setting, before, moment = 0, question = { text: "" }, compare, decide, buy } = Object(data);
  const { form, scenarios = [] } = Object(compare === undefined ? { form: {} } : compare);
  const { service = {}, needs = "", site = {}, tiers = [] } = Object(decide);
  const { inventory = {}, load = {}, shows = "load" } = Object(buy);
  return (
    TABS.includes(tab) &&
    (tab !== "simulate" || setting !== undefined || Object(data).question !== undefined) &&
    isText(question?.text) &&
    [setting, before].every((one) => one === undefined || isText(one?.scenario)) &&
    Number.isFinite(moment) &&
    [form, service, site, inventory, load].every(isForm) &&
    ["inventory", "load"].includes(shows) &&
    isText(needs) &&
    isListOf(scenarios, isText) &&
    isListOf(tiers, (row: object) => isForm(row) && "tier" in row && "match" in row)
  );
}
