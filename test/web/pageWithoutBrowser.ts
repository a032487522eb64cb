// Runs the built page without a browser: its view on happy-dom, and its engine in one thread.
import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { setImmediate } from "node:timers/promises";
import { Worker } from "node:worker_threads";
import { Window } from "happy-dom";
import { onTestFinished } from "vitest";
import type { Files } from "./askPage.js";
import { DEFAULT_PAGE_URL } from "./pageDriver.js";

const HTML = readFileSync(new URL(DEFAULT_PAGE_URL), "utf8");
const VIEW_SCRIPT = /<script>(.*?)<\/script>/s.exec(HTML)[1];
const ENGINE_SCRIPT = JSON.parse(/id="engine">(.*?)<\/script>/s.exec(HTML)[1]);

const WORKER_GLOBALS = `const { parentPort } = require("node:worker_threads");
globalThis.self = globalThis;
globalThis.postMessage = (reply) => parentPort.postMessage(reply);
parentPort.on("message", (data) => self.onmessage({ data }));`;

const BODY = `<div id="page"></div>
<script type="application/json" id="given">null</script>
<script type="application/json" id="engine">""</script>
<script type="application/json" id="chart-libraries">""</script>
<script type="application/json" id="example-answers">{}</script>`;

/** A function of `engine/worker.ts`, and its arguments. */
export type Call = readonly [name: string, args: readonly unknown[]];
export type Reply = { readonly value: unknown } | { readonly problem: string };
export type Respond = (call: Call) => Promise<Reply>;

/** Starts the page's engine, which any number of pages can share. */
export function startEngine(): { respond: Respond; stop(): Promise<unknown> } {
  const thread = new Worker(`${WORKER_GLOBALS}\n${ENGINE_SCRIPT}`, { eval: true, execArgv: [] });
  const waiting: ((reply: Reply) => void)[] = [];
  thread.on("message", (reply) => waiting.shift()(reply));
  return {
    respond(call) {
      thread.postMessage(call);
      return new Promise((resolve) => waiting.push(resolve));
    },
    stop: () => thread.terminate(),
  };
}

/** Creates timers whose time passes only in `runNext`, which returns false if none is left. */
function createClock() {
  const timers = new Map<number, { at: number; run(): void }>();
  let now = 0;
  let lastId = 0;
  return {
    set(run: () => void, delay = 0): number {
      timers.set(++lastId, { at: now + delay, run });
      return lastId;
    },
    clear: (id: number) => timers.delete(id),
    runNext(): boolean {
      const [next] = [...timers].sort(([, a], [, b]) => a.at - b.at);
      if (!next) return false;
      const [id, { at, run }] = next;
      timers.delete(id);
      now = at;
      run();
      return true;
    },
  };
}

/**
 * Every page numbers its files from 1, and the engine remembers a file by its id. This makes the ids in the arguments of a
 * call unique, and the page takes them over from the reply.
 */
function renameFiles(value, depth = 3): void {
  if (typeof value !== "object" || value === null) return;
  if (value.bytes || value.cells) value.id &&= value.id.replace(/^\d+$/, () => randomUUID());
  else if (depth > 0) for (const inner of Object.values(value)) renameFiles(inner, depth - 1);
}

/** Creates a class of web workers that pass their calls to `respond`, and keep the open ones in `calls`. */
const defineWorker = (respond: Respond, calls: Set<Promise<void>>) =>
  class {
    declare onmessage: (event: { data: Reply }) => void;
    private queue = Promise.resolve();

    postMessage(sent: Call): void {
      const call = structuredClone(sent);
      renameFiles(call[1]);
      const answered = this.queue.then(async () => {
        const data = structuredClone(await respond(call));
        calls.delete(answered);
        this.onmessage({ data });
      });
      this.queue = answered;
      calls.add(answered);
    }

    terminate(): void {}
  };

/** Loads a new page for one test, and opens files in it. */
export async function openWithoutBrowser(respond: Respond, files: Files) {
  const window = new Window();
  onTestFinished(() => window.happyDOM.close());
  const { document } = window;
  document.body.innerHTML = BODY;
  Object.defineProperty(document, "readyState", { value: "complete" });
  // happy-dom lacks this property.
  Object.defineProperty(window.HTMLTableSectionElement.prototype, "rows", {
    get() {
      return this.children;
    },
    configurable: true,
  });
  const clock = createClock();
  const calls = new Set<Promise<void>>();
  const blobs: Blob[] = [];
  const downloads = new Map<string, Blob>();
  const createElement = document.createElement.bind(document);
  document.createElement = (name, options) => {
    const element = createElement(name, options);
    if (name === "a") element.click = () => downloads.set(element.download, blobs.at(-1));
    return element;
  };

  // The script gets these as parameters, because other test files share the globals of this process.
  const globals = {
    window,
    document,
    location: window.location,
    history: window.history,
    sessionStorage: window.sessionStorage,
    addEventListener: () => {},
    getComputedStyle: () => ({ fontSize: "16px" }),
    matchMedia: (query: string) => ({ matches: query.includes("reduced-motion"), addEventListener: () => {} }),
    setTimeout: clock.set,
    clearTimeout: clock.clear,
    requestAnimationFrame: clock.set,
    cancelAnimationFrame: clock.clear,
    ResizeObserver: window.ResizeObserver,
    URL: { createObjectURL: (blob: Blob) => `blob:${blobs.push(blob)}`, revokeObjectURL: () => {} },
    Worker: defineWorker(respond, calls),
  };
  new Function(...Object.keys(globals), VIEW_SCRIPT)(...Object.values(globals));

  /** Waits until the page has nothing left to do. */
  async function settle(): Promise<void> {
    do {
      await Promise.all(calls);
      await setImmediate();
    } while (calls.size > 0 || clock.runNext());
  }

  async function fire(element, ...types: string[]): Promise<void> {
    for (const type of types) element.dispatchEvent(new window.Event(type, { bubbles: true }));
    await settle();
  }

  function press(label: string): Promise<void> {
    const buttons = [...document.querySelectorAll("button")];
    return fire(
      buttons.find(({ textContent }) => textContent === label),
      "click",
    );
  }

  /** Returns the files of Save question, by their names. */
  async function saveQuestion(): Promise<Record<string, string>> {
    downloads.clear();
    await press("Save question");
    return Object.fromEntries(await Promise.all([...downloads].map(async ([name, blob]) => [name, await blob.text()])));
  }

  function openFiles(opened: Files): Promise<void> {
    const picker = document.querySelector("header input[type=file]");
    const value = Object.entries(opened).map(([name, content]) => ({
      name,
      arrayBuffer: async () => Buffer.from(content),
    }));
    Object.defineProperty(picker, "files", { value, configurable: true });
    return fire(picker, "change");
  }

  await openFiles(files);
  return { document, fire, press, openFiles, saveQuestion };
}

export type PageWithoutBrowser = Awaited<ReturnType<typeof openWithoutBrowser>>;
