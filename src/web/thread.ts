import type { Calls } from "./engine/worker.js";

const source = JSON.parse(document.getElementById("engine")!.textContent);
const ENGINE = URL.createObjectURL(new Blob([source], { type: "text/javascript" }));

/** Runs the engine in a Web Worker, which responds to calls in order. */
export class Thread {
  private worker: Worker | undefined;
  private waiting: { resolve(value: never): void; reject(error: Error): void }[] = [];

  ask<Name extends keyof Calls>(name: Name, ...given: Parameters<Calls[Name]>): Promise<ReturnType<Calls[Name]>> {
    this.worker ??= this.started();
    this.worker.postMessage([name, given]);
    return new Promise((resolve, reject) => this.waiting.push({ resolve, reject }));
  }

  /**
   * Cancels all pending calls, whose promises never settle. A busy worker receives no messages, so it is terminated.
   */
  abandon(): void {
    if (this.waiting.length === 0) return;
    this.worker?.terminate();
    this.worker = undefined;
    this.waiting = [];
  }

  private started(): Worker {
    // Use a classic worker: in a page opened from disk, a module worker hangs without an error.
    const worker = new Worker(ENGINE);
    worker.onmessage = ({ data }) => {
      if (worker !== this.worker) return;
      const { resolve, reject } = this.waiting.shift()!;
      if ("problem" in data) reject(new Error(data.problem));
      else resolve(data.value as never);
    };
    worker.onerror = ({ message = "the browser does not let it start" }) => {
      for (const { reject } of this.waiting) reject(new Error(`The engine has stopped: ${message}`));
      this.abandon();
    };
    return worker;
  }
}
