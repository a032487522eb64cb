import { batch, computed, effect, signal, untracked } from "@preact/signals";
import type { TableKind } from "../../api/recognizeTables.js";
import type { ReadTables, readTables, TableFile } from "../engine/jobs/readTables.js";
import type { TableNames } from "../engine/jobs/tableArguments.js";
import { EngineWorker } from "../engineWorker.js";
import { toKey } from "../exampleAnswers.js";
import { nameTables } from "../forms/exampleTables.js";
import { findBuiltAnswer } from "./builtAnswers.js";
import { LiveResult } from "./liveResult.js";
import { loadFiles } from "./loadFiles.js";

/** What was read from the open files. `key` changes when they do. */
export interface OpenedTables {
  readonly key: string;
  readonly tables: ReadTables;
  readonly names: TableNames;
}

/** The files that have been passed on once. A tab that has since opened another in their place keeps that. */
const sharedFiles = new WeakSet<TableFile>();

/** The files that are open in Decide or in Buy. They stay in memory: no link or saved page carries them. */
export class OpenTables {
  readonly files = signal<readonly TableFile[]>([]);
  readonly loadUnit = signal("");
  /** The files that could not be loaded at all, each with the reason. */
  readonly unloaded = signal<readonly string[]>([]);
  readonly reading: LiveResult<OpenedTables>;
  private readonly version = signal(0);
  private readonly loading = signal(0);
  /** The files that stay open only because those that were to replace them cannot be read. */
  private spared: readonly TableFile[] = [];
  private partner: OpenTables | undefined;
  private readonly worker = new EngineWorker();
  readonly isBusy = computed(() => this.loading.value > 0 || this.reading.isBusy.value);
  /** What was read, once it is current. */
  readonly opened = computed(() => (this.isBusy.value ? undefined : this.reading.result.value));
  readonly hasOwnFiles = computed(() => this.files.value.some((file) => !this.isExample(file)));

  constructor(
    job: string,
    private readonly example: readonly TableFile[],
    private readonly takes: Parameters<typeof readTables>[1],
    isShown: () => boolean,
  ) {
    this.files.value = example;
    this.reading = new LiveResult<OpenedTables>(
      () => {
        const files = this.files.value;
        const loadUnit = this.loadUnit.value;
        const key = `${this.version.value}${this.loadUnit}`;
        const run = async (worker: EngineWorker) => {
          const tables = await worker.call("readTables", files, takes, loadUnit || undefined);
          return { key, tables, names: nameTables(files.filter((_, i) => tables.accounts[i].problems.length === 0)) };
        };
        return isShown() ? { key: toKey(`${job} tables`, {}, key), run } : undefined;
      },
      { worker: this.worker, findBuilt: findBuiltAnswer },
    );
  }

  isExample = (file: TableFile): boolean => this.example.some(({ bytes }) => bytes === file.bytes);

  /** Calls `listener` whenever the files have been read, if the subject among them is the user's own. */
  onOwnSubject(listener: (subject: NonNullable<ReadTables["subject"]>) => void): void {
    effect(() => {
      const subject = this.opened.value?.tables.subject;
      const isOwn = !this.files.peek().some((file) => file.kind === "subject" && this.isExample(file));
      if (subject && isOwn) untracked(() => listener(subject));
    });
  }

  private replace(files: readonly TableFile[]): void {
    batch(() => {
      this.files.value = files;
      this.unloaded.value = [];
      this.version.value++;
    });
  }

  showExample = (): void => this.replace(this.example);
  closeExample = (): void => this.replace(this.files.value.filter((file) => !this.isExample(file)));

  /**
   * Opens files in place of those of their kinds, unless they cannot be read. A subject of the user's own also displaces the whole example.
   * @returns the kinds that were opened, and what was then read.
   */
  async open(chosen: readonly File[]): Promise<{ kinds: readonly TableKind[]; tables: ReadTables | undefined }> {
    this.loading.value++;
    let kinds: TableKind[] = [];
    try {
      const { loaded, problems } = await loadFiles(chosen);
      kinds = await this.worker.call("recognizeTables", loaded);
      const added = loaded.map((file, i) => ({ ...file, kind: kinds[i] }));
      this.spared = await this.findFilesToSpare(added);
      const isDisplaced = (file: TableFile) =>
        !this.spared.includes(file) &&
        (kinds.includes(file.kind) || (kinds.includes("subject") && this.isExample(file)));
      this.replace([...this.files.value.filter((file) => !isDisplaced(file)), ...added]);
      this.unloaded.value = problems;
    } catch (error) {
      this.unloaded.value = chosen.map(({ name }) => `${name}: ${(error as Error).message}`);
    } finally {
      this.loading.value--;
    }
    return { kinds, tables: (await this.reading.whenCurrent())?.tables };
  }

  /** Opens files that are known to be usable, in place of those of their kinds. */
  add(added: readonly TableFile[]): void {
    const kinds = added.map(({ kind }) => kind);
    const isDisplaced = (file: TableFile) =>
      kinds.includes(file.kind) || (kinds.includes("subject") && this.isExample(file));
    if (added.some((file) => !this.files.peek().includes(file)))
      this.replace([...this.files.peek().filter((file) => !isDisplaced(file)), ...added]);
  }

  /** Makes this tab and another one open each other's inventory and quotes, once those have been read. */
  shareWith(other: OpenTables): void {
    for (const [from, to] of [
      [this, other],
      [other, this],
    ]) {
      from.partner = to;
      effect(() => {
        const tables = from.opened.value?.tables;
        const isShared = (file: TableFile, i: number) =>
          !from.isExample(file) &&
          tables?.accounts[i]?.problems.length === 0 &&
          (file.kind === "quotes" || (file.kind === "subject" && tables.subject?.kind === "inventory"));
        const fresh = from.files.peek().filter((file, i) => isShared(file, i) && !sharedFiles.has(file));
        const whole = from.files
          .peek()
          .filter((file, i) => isShared(file, i) && fresh.some(({ kind }) => kind === file.kind));
        for (const file of whole) sharedFiles.add(file);
        untracked(() => to.add(whole));
      });
    }
  }

  /** Closes a file. Those that the page holds as one table close together. */
  close(file: TableFile): void {
    const stays = (other: TableFile) => other !== file && !(file.held && other.held === file.held);
    for (const tables of [this, this.partner])
      if (tables?.files.value.includes(file)) tables.replace(tables.files.value.filter(stays));
  }

  /** Corrects what a file holds, its sheet, or the roles of its columns. A refused one then replaces those that it had spared. */
  correct = (file: TableFile, change: Partial<Pick<TableFile, "kind" | "roles" | "sheet">>): void => {
    const corrected = { ...file, ...change };
    const isDisplaced = (other: TableFile) =>
      !this.spared.includes(file) && this.spared.includes(other) && other.kind === corrected.kind;
    this.replace(
      this.files.value.filter((other) => !isDisplaced(other)).map((other) => (other === file ? corrected : other)),
    );
  };

  /** Finds the user's usable files of a kind of which no added file can be read. */
  private async findFilesToSpare(added: readonly TableFile[]): Promise<TableFile[]> {
    const current = this.reading.result.value?.tables.accounts ?? [];
    const atRisk = this.files.value.filter(
      (file, i) => !this.isExample(file) && !current[i]?.problems[0] && added.some(({ kind }) => kind === file.kind),
    );
    if (atRisk.length === 0) return [];
    const { accounts } = await this.worker.call("readTables", added, this.takes, this.loadUnit.value || undefined);
    return atRisk.filter((file) => added.every(({ kind }, i) => kind !== file.kind || accounts[i].problems[0]));
  }
}
