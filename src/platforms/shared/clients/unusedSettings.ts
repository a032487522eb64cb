import type { ClientsSettings } from "./clientsSettings.js";
import { AT_ONCE, type ClientsWay } from "./clientsWay.js";

/**
 * Explains why a client setting cannot change the outcome of a fault, or returns undefined if it can.
 * `way` is what the platform built from `settings` for that fault, and `isSilent` whether the failed node stops answering.
 */
export function explainUnusedSetting(
  name: keyof ClientsSettings,
  settings: ClientsSettings,
  way: ClientsWay,
  isSilent: boolean,
): string | undefined {
  const { retry = 0, checkEvery = 0 } = settings;
  if (way === AT_ONCE) return "no client is connected to the node that fails";
  if (name === "ttl" || name === "refresh" || name === "checkEvery") return undefined;
  if (name === "checksPassed")
    return checkEvery > 0 ? undefined : "there are no checks to pass; set clients.checkEvery";
  const isRetry = name === "retry" || name === "retryMost" || name === "jitter";
  if (!isRetry && !isSilent) return "requests fail at once, so no client waits for a timeout";
  if (name === "attached" || name === "connect") {
    if (!way.held) return "clients give up a silent node at once; set clients.silenceTo";
  }
  if (!isRetry && name !== "connect") return undefined;
  if (name !== "retry" && retry === 0) return "clients do not retry; set clients.retry";
  const waitsForever = way.held && !way.held.silence && (name === "connect" || way.held.share === 1);
  return waitsForever ? "clients never give up their connection; set clients.silenceTo" : undefined;
}
