import type { OutageBilling } from "../observers/outageTracker.js";
import { ENGINE_WASM_BASE64 } from "./compiled.js";
import * as entry from "./entry.js";
import type { EngineHost } from "./eventLoop.js";
import type { WorkloadTrackerHooks } from "./rewardIntegrator.js";

/** Returns an array of the engine. Call it at each use, because WebAssembly memory moves when it grows. */
export type EngineMemoryViewGetter<Numbers> = () => Numbers;

/** The functions of `entry.ts`, running as WebAssembly or as JavaScript. Both give identical results. */
export interface SimulationEngine {
  readonly calls: typeof entry;
  ints(array: Int32Array): EngineMemoryViewGetter<Int32Array>;
  floats(array: Float64Array): EngineMemoryViewGetter<Float64Array>;
  /** Sets the objects that subsequent engine calls call back into. */
  setCallbacks(host: EngineHost, hooks: OutageBilling & WorkloadTrackerHooks): void;
  /** Returns the value that represents a callback object in an engine call. */
  handle<One extends object>(target: One): One;
}

export const javaScriptEngine: SimulationEngine = {
  calls: entry,
  ints: (array) => () => array,
  floats: (array) => () => array,
  setCallbacks() {},
  handle: (target) => target,
};

/**
 * Memory in an instance is freed only with the whole instance, so it takes no model that would bring it to more than this
 * many bytes.
 */
const MAX_INSTANCE_BYTES = 4 << 20;
/**
 * An instance starts with this much more memory than its first model is expected to need. Growing it detaches a
 * buffer, after which V8 checks for that at every access to any typed array, and handlers run much more slowly.
 */
const SPARE_BYTES = 8 << 20;
const PAGE_BYTES = 1 << 16;
/** The most bytes that a model may need initially, since addresses have 31 bits. */
const MAX_BYTES = 256 << 20;

/** The parts of the WebAssembly API used here. Its types ship only with the DOM library. */
declare const WebAssembly: {
  Module: new (bytes: Uint8Array) => object;
  Memory: new (pages: { readonly initial: number }) => Memory;
  Instance: new (module: object, imports: object) => { readonly exports: unknown };
};

interface Memory {
  readonly buffer: ArrayBuffer;
}

interface Exports {
  readonly memory: Memory;
  /** Returns the number of bytes allocated. */
  used(): number;
}

class WasmEngine implements SimulationEngine {
  readonly calls: typeof entry & Exports;
  private host!: EngineHost;
  private hooks!: OutageBilling & WorkloadTrackerHooks;

  constructor(module: object, bytes: number) {
    const imports = {
      memory: new WebAssembly.Memory({ initial: Math.ceil((SPARE_BYTES + bytes) / PAGE_BYTES) }),
      "EngineHost#fire": (_: 1, activity: number, state: number, events: number) =>
        this.host.fire(activity, state, events),
      "EngineHost#measure": (_: 1, state: number) => this.host.measure(state),
      "EngineHost#sample": (_: 1, distribution: number) => this.host.sample(distribution),
      "EngineHost#isClock": (_: 1, activity: number) => this.host.isClock(activity),
      "OutageBilling#wasDown": (_: 1, service: number, from: number, until: number) =>
        this.hooks.wasDown(service, from, until),
      "OutageBilling#surcharge": (_: 1, seconds: number) => this.hooks.surcharge(seconds),
      "WorkloadTrackerHooks#pass": (_: 1, from: number, to: number) => this.hooks.pass(from, to),
      "WorkloadTrackerHooks#areOpen": () => this.hooks.areOpen(),
      abort: (message: number) => this.abort(message),
    };
    // AssemblyScript groups imports by the file that declares them. Offer all of them under any file name.
    const files = new Proxy({}, { get: () => imports });
    this.calls = new WebAssembly.Instance(module, files).exports as WasmEngine["calls"];
  }

  ints(array: Int32Array): EngineMemoryViewGetter<Int32Array> {
    return this.createView(Int32Array, Number(array));
  }

  floats(array: Float64Array): EngineMemoryViewGetter<Float64Array> {
    return this.createView(Float64Array, Number(array));
  }

  setCallbacks(host: EngineHost, hooks: OutageBilling & WorkloadTrackerHooks): void {
    this.host = host;
    this.hooks = hooks;
  }

  handle<One>(): One {
    return 1 as One;
  }

  private createView<View extends Int32Array | Float64Array>(
    Kind: new (buffer: ArrayBuffer, at?: number, length?: number) => View,
    address: number,
  ): EngineMemoryViewGetter<View> {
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

function toBytes(binary: string): Uint8Array {
  const bytes = new Uint8Array(binary.length);
  for (let i = 0; i < binary.length; i++) bytes[i] = binary.charCodeAt(i);
  return bytes;
}

let module: object | undefined;
let newest: WasmEngine | undefined;
let isUnavailable = ENGINE_WASM_BASE64 === "";

/**
 * Returns an engine for a model that needs about `bytes` bytes. Falls back to JavaScript if WebAssembly is unavailable:
 * a system may forbid it, or the 10 GB of address space that it reserves (`ulimit -v`).
 */
export function selectWasmOrJsEngine(bytes: number): SimulationEngine {
  if (isUnavailable || !(bytes <= MAX_BYTES)) return javaScriptEngine;
  try {
    module ??= new WebAssembly.Module(toBytes(atob(ENGINE_WASM_BASE64)));
    if (!newest || newest.calls.used() + bytes > MAX_INSTANCE_BYTES) newest = new WasmEngine(module, bytes);
    return newest;
  } catch (error) {
    // A missing import is a bug in this file, which falling back to JavaScript would hide.
    if (error instanceof Error && error.name === "LinkError") throw error;
    isUnavailable = true;
    return javaScriptEngine;
  }
}
