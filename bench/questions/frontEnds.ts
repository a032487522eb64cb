// Asks a saved question through the library and MCP, each in a fresh process.
import { join } from "node:path";
import type { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { Client } from "@modelcontextprotocol/client";
import { StdioClientTransport } from "@modelcontextprotocol/client/stdio";
import type { GeneratedQuestion } from "./drawQuestion.js";
import { HASIM, type Limits, runLimited, splitCpuTime, toLimitedArgs } from "./runLimited.js";

/** The file that `--save` writes, beside the tables. */
export const SAVED_QUESTION = "question.yaml";

interface FrontEndRun {
  readonly cpu: number;
  /** Why it gave no answer. */
  readonly error: string | undefined;
}

function askLibrary({ args: [job], tables }: GeneratedQuestion, limits: Limits): FrontEndRun {
  const program = join(import.meta.dirname, "askLibrary.js");
  const { cpu, status, ending, stderr } = runLimited([program, job, SAVED_QUESTION, ...Object.keys(tables)], limits);
  return { cpu, error: status === 0 ? undefined : `${ending}: ${stderr}` };
}

/** Longer than any call that stays within its CPU limit. */
const CALL_TIMEOUT_MS = 3_600_000;

async function askMcp({ args: [job], tables }: GeneratedQuestion, limits: Limits): Promise<FrontEndRun> {
  const transport = new StdioClientTransport({
    command: "bash",
    args: toLimitedArgs([HASIM, "mcp"], limits),
    cwd: limits.cwd,
    env: process.env as Record<string, string>,
    stderr: "pipe",
  });
  const stderr = text(transport.stderr as Readable);
  const client = new Client({ name: "bench", version: "1" });
  await client.connect(transport);
  const files = [SAVED_QUESTION, ...Object.keys(tables)];
  const { isError, content } = await client.callTool({ name: job, arguments: { files } }, { timeout: CALL_TIMEOUT_MS });
  await client.close();
  return { cpu: splitCpuTime(await stderr).cpu, error: isError ? JSON.stringify(content) : undefined };
}

export const FRONT_ENDS = { library: askLibrary, MCP: askMcp };
