import { batch, effect, type ReadonlySignal, signal, untracked } from "@preact/signals";
import type { Problem } from "../../input/diagnostics/inputProblem.js";
import { type EngineError, EngineWorker } from "../engineWorker.js";
import { toProblems } from "./changeQueue.js";

/** A computation, with a key that is equal for equal inputs. */
export interface Question<Result> {
  readonly key: string;
  /** Differs if the computation is about something else, such as other tables. The last result then says nothing about it. */
  readonly subject?: string;
  run(worker: EngineWorker): Promise<Result>;
}

interface LiveOptions<Result> {
  /** How long the inputs must rest before a computation starts, in ms. Default: 0. */
  readonly delayMs?: number;
  /** Whether to end an outdated computation of the same subject. It is not worth it if the worker keeps figures that later ones reuse. */
  readonly restarts?: boolean;
  readonly worker?: EngineWorker;
  /** True while its inputs are about to change. The result is then outdated. */
  readonly awaitsInputs?: ReadonlySignal<boolean>;
  /** Returns the result for a key, if the build has computed it. */
  readonly findBuilt?: (key: string) => Result | undefined;
}

type Outcome<Result> = { readonly result: Result } | { readonly problems: readonly Problem[] };

/** How long an outdated computation may go on, in ms. A new worker needs about as long to start. */
const RESTART_AFTER_MS = 700;
const MAX_KEPT_OUTCOMES = 40;

/**
 * A result that follows its inputs. One computation runs at a time, and those that newer inputs have outdated before their
 * turn are skipped.
 */
export class LiveResult<Result> {
  /** The latest result. It stays while the next is computed, and if the fields become invalid for the same subject. */
  readonly result = signal<Result>();
  readonly problems = signal<readonly Problem[]>([]);
  readonly isBusy = signal(false);
  readonly worker: EngineWorker;
  private readonly outcomes = new Map<string, Outcome<Result>>();
  private wanted: Question<Result> | undefined;
  private awaitsInputs = false;
  /** The question that `result` answers. */
  private readonly answered = signal<Question<Result>>();
  private running: Question<Result> | undefined;
  private timer: ReturnType<typeof setTimeout> | undefined;

  /** @param ask reads the signals of the inputs. It returns undefined while no result is wanted. */
  constructor(
    ask: () => Question<Result> | undefined,
    private readonly options: LiveOptions<Result> = {},
  ) {
    this.worker = options.worker ?? new EngineWorker();
    effect(() => {
      this.wanted = ask();
      this.awaitsInputs = options.awaitsInputs?.value ?? false;
      untracked(() => this.update());
    });
  }

  /** Waits until the result is that of the present inputs. It is undefined if they are invalid, or ask for none. */
  whenCurrent(): Promise<Result | undefined> {
    return new Promise((resolve) => {
      const stop = effect(() => {
        if (this.isBusy.value) return;
        resolve(!this.wanted || this.problems.peek().length > 0 ? undefined : this.result.peek());
        queueMicrotask(() => stop());
      });
    });
  }

  /** Returns the result on display if it is that for a key. */
  findCurrent = (key: string | undefined): Result | undefined =>
    this.answered.value?.key === key ? this.result.value : undefined;

  private show(question: Question<Result>, result: Result | undefined): void {
    if (question.key !== this.answered.value?.key) this.answered.value = question;
    this.result.value = result;
  }

  private findOutcome({ key }: Question<Result>): Outcome<Result> | undefined {
    const built = this.options.findBuilt?.(key);
    return built === undefined ? this.outcomes.get(key) : { result: built };
  }

  private update(): void {
    clearTimeout(this.timer);
    const { wanted, running, options } = this;
    const known = wanted && this.findOutcome(wanted);
    batch(() => {
      this.isBusy.value = this.awaitsInputs || (wanted !== undefined && !known);
      if (known && "result" in known) this.show(wanted, known.result);
      else if (known && wanted.subject !== this.answered.value?.subject) this.show(wanted, undefined);
      this.problems.value = known && "problems" in known ? known.problems : [];
    });
    if (!wanted || known) return;
    if (!running && !options.delayMs) this.start(wanted);
    else if (!running) this.timer = setTimeout(() => this.start(wanted), options.delayMs);
    else if (options.restarts ? running.key !== wanted.key : running.subject !== wanted.subject)
      this.timer = setTimeout(() => {
        this.worker.cancel();
        this.start(wanted);
      }, RESTART_AFTER_MS);
  }

  private async start(question: Question<Result>): Promise<void> {
    this.running = question;
    const outcome = await question.run(this.worker).then(
      (result): Outcome<Result> => ({ result }),
      (error: EngineError) => ({ problems: toProblems(error) }),
    );
    this.running = undefined;
    this.outcomes.set(question.key, outcome);
    if (this.outcomes.size > MAX_KEPT_OUTCOMES) this.outcomes.delete(this.outcomes.keys().next().value!);
    batch(() => {
      // While a slider moves, a result that is already outdated is still newer than the one on display.
      if ("result" in outcome && this.isBusy.value) this.show(question, outcome.result);
      this.update();
    });
  }
}
