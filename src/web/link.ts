/** A fault in the form of a scenario's `experiment.faults`. */
export interface Fault {
  readonly at: string;
  readonly kind: string;
  readonly target?: string | readonly string[];
  readonly for?: string;
}

/** What the page plays: a scenario, the faults to inject and, for a stack, the service. */
export interface Setting {
  /** The scenario's text, including the seed. */
  readonly scenario: string;
  /** The faults to inject. Default: those of the scenario, or else the loss of a server. */
  readonly faults?: readonly Fault[] | undefined;
  /** The service of a stack that is played. */
  readonly service?: string | undefined;
}

/** All the page state that a share link carries. */
export interface Sent {
  readonly setting: Setting;
  /** The setup before the last change, which is shown for comparison. */
  readonly before?: Setting | undefined;
  /** The playback time in seconds. If omitted, the page plays from the start. */
  readonly moment?: number;
  /** The scenarios kept for comparison. */
  readonly kept?: readonly string[];
  /** The answers to the planner's questions, by field path. */
  readonly answers?: Readonly<Record<string, string>>;
}

/** When `ShareLinkState` changes incompatibly, add a migration from the previous version here. */
const MIGRATIONS: readonly ((old: unknown) => unknown)[] = [];
const VERSION = MIGRATIONS.length + 1;

const through = (bytes: BlobPart, stream: CompressionStream | DecompressionStream): Response =>
  new Response(new Blob([bytes]).stream().pipeThrough(stream));

/** Encodes the page state as a URL fragment, including the `#`. */
export async function hashOf(sent: Sent): Promise<string> {
  const packed = new Uint8Array(await through(JSON.stringify(sent), new CompressionStream("deflate")).arrayBuffer());
  const letters = btoa(Array.from(packed, (byte) => String.fromCharCode(byte)).join(""));
  return `#v${VERSION}.${letters.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "")}`;
}

/**
 * Decodes the page state from a URL fragment.
 * @throws Error with a message for the user on why the link does not open.
 */
export async function sentIn(hash: string): Promise<Sent> {
  const [, version, letters = ""] = /^#v([1-9]\d*)\.([\w-]+)/.exec(hash) ?? [];
  if (Number(version) > VERSION) throw new Error("This link was made by a later hasim; open it in a page of that one.");
  const sent = await unpacked(letters)
    .then((data) => MIGRATIONS.slice(Number(version) - 1).reduce((old, migrate) => migrate(old), data))
    .catch(() => undefined);
  if (!isSent(sent)) throw new Error("This link is cut short or damaged; ask for it again.");
  return sent;
}

async function unpacked(letters: string): Promise<unknown> {
  const packed = Uint8Array.from(atob(letters.replaceAll("-", "+").replaceAll("_", "/")), (one) => one.charCodeAt(0));
  return new Response(through(packed, new DecompressionStream("deflate")).body!.pipeThrough(limitSize())).json();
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

/** Checks only the shape of the data. The scenario parser validates the texts and faults. */
function isSent(data: unknown): data is Sent {
  const { setting, before = setting, moment = 0, kept = [], answers = {} } = Object(data);
  if (!Array.isArray(kept) || !Number.isFinite(moment) || answers === null) return false;
  return [setting?.scenario, before?.scenario, ...kept, ...Object.values(answers)].every(
    (one) => typeof one === "string",
  );
}
