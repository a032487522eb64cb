import type { Bill } from "../observers/paths.js";
import { COMPILED } from "./compiled.js";
import * as entry from "./entry.js";
import type { Host } from "./runner.js";
import type { Accounts } from "./sums.js";

/** Returns an array of the engine. Call it at each use, because WebAssembly memory moves when it grows. */
export type Shared<Numbers> = () => Numbers;

/** The functions of `entry.ts`, running as WebAssembly or as JavaScript. Both give identical results. */
export interface Engine {
  readonly calls: typeof entry;
  ints(array: Int32Array): Shared<Int32Array>;
  floats(array: Float64Array): Shared<Float64Array>;
  /** Sets the objects that subsequent engine calls call back into. */
  serve(host: Host, books: Bill & Accounts): void;
  /** Returns the value that represents a callback object in an engine call. */
  handle<One extends object>(one: One): One;
}

export const scripted: Engine = {
  calls: entry,
  ints: (array) => () => array,
  floats: (array) => () => array,
  serve() {},
  handle: (one) => one,
};

/**
 * Memory in an instance is freed only with the whole instance, so it takes no more models once it holds this many
 * bytes.
 */
const FULL = 4 << 20;
/** The most bytes that a model may need initially, since addresses have 31 bits. */
const MOST_BYTES = 256 << 20;

/** The parts of the WebAssembly API used here. Its types ship only with the DOM library. */
declare const WebAssembly: {
  Module: new (bytes: Uint8Array) => object;
  Instance: new (module: object, imports: object) => { readonly exports: unknown };
};

interface Exports {
  readonly memory: { readonly buffer: ArrayBuffer };
  /** Returns the number of bytes allocated. */
  used(): number;
}

class Compiled implements Engine {
  readonly calls: typeof entry & Exports;
  private host!: Host;
  private books!: Bill & Accounts;

  constructor(module: object) {
    const imports = {
      "Host#fire": (_: 1, activity: number, state: number, events: number) => this.host.fire(activity, state, events),
      "Host#measure": (_: 1, state: number) => this.host.measure(state),
      "Host#sample": (_: 1, law: number) => this.host.sample(law),
      "Host#isClock": (_: 1, activity: number) => this.host.isClock(activity),
      "Bill#wasDown": (_: 1, service: number, from: number, until: number) => this.books.wasDown(service, from, until),
      "Bill#dearerBy": (_: 1, seconds: number) => this.books.dearerBy(seconds),
      "Accounts#pass": (_: 1, from: number, to: number) => this.books.pass(from, to),
      "Accounts#areOpen": () => this.books.areOpen(),
      abort: (message: number) => this.abort(message),
    };
    // AssemblyScript groups imports by the file that declares them. Offer all of them under any file name.
    const files = new Proxy({}, { get: () => imports });
    this.calls = new WebAssembly.Instance(module, files).exports as Compiled["calls"];
  }

  ints(array: Int32Array): Shared<Int32Array> {
    return this.shared(Int32Array, Number(array));
  }

  floats(array: Float64Array): Shared<Float64Array> {
    return this.shared(Float64Array, Number(array));
  }

  serve(host: Host, books: Bill & Accounts): void {
    this.host = host;
    this.books = books;
  }

  handle<One>(): One {
    return 1 as One;
  }

  private shared<View extends Int32Array | Float64Array>(
    Kind: new (buffer: ArrayBuffer, at?: number, length?: number) => View,
    address: number,
  ): Shared<View> {
    const { memory } = this.calls;
    const length = this.lengthAt(address);
    // A view becomes empty when the memory moves. A zero-length array keeps this initial view, which never moves.
    let view = new Kind(new ArrayBuffer(0));
    return () => {
      if (view.length !== length) view = new Kind(memory.buffer, address, length);
      return view;
    };
  }

  /** Returns the length of an array in elements, or of a string in bytes. */
  private lengthAt(address: number): number {
    return new Int32Array(this.calls.memory.buffer, address - 4, 1)[0]!;
  }

  private abort(message: number): never {
    throw new Error(
      String.fromCharCode(...new Uint16Array(this.calls.memory.buffer, message, this.lengthAt(message) / 2)),
    );
  }
}

function bytesOf(letters: string): Uint8Array {
  const bytes = new Uint8Array(letters.length);
  for (let i = 0; i < letters.length; i++) bytes[i] = letters.charCodeAt(i);
  return bytes;
}

let module: object | undefined;
let newest: Compiled | undefined;
let isRefused = COMPILED === "";

/**
 * Returns an engine for a model that needs about `bytes` bytes. Falls back to JavaScript if WebAssembly is unavailable:
 * a system may forbid it, or the 10 GB of address space that it reserves (`ulimit -v`).
 */
export function engineFor(bytes: number): Engine {
  if (isRefused || !(bytes <= MOST_BYTES)) return scripted;
  try {
    module ??= new WebAssembly.Module(bytesOf(atob(COMPILED)));
    if (!newest || newest.calls.used() > FULL) newest = new Compiled(module);
    return newest;
  } catch (error) {
    // A missing import is a bug in this file, which falling back to JavaScript would hide.
    if (error instanceof Error && error.name === "LinkError") throw error;
    isRefused = true;
    return scripted;
  }
}
