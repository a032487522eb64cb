/** The paths of the defaults that have a flag. */
export const REBOOT_TIME_FIELD = "defaults.failures\\.os\\.repair";
export const POWER_PRICE_FIELD = "defaults.hosts\\.powerPrice";

const FLAG_NAMES: Readonly<Record<string, string>> = {
  architecture: "--arch",
  siteCount: "--sites",
  partitionClients: "--clients",
  failover: "--failover-time",
  coverage: "--failover-success",
  [REBOOT_TIME_FIELD]: "--reboot-time",
  [POWER_PRICE_FIELD]: "--power-price",
  "checkpoints.every": "--checkpoint-every",
  "checkpoints.takes": "--checkpoint-takes",
  "requests.takes": "--request-time",
  "slo.target": "--slo",
  "quorum.policy": "--quorum",
  "storage.kind": "--storage",
  "drill.thresholds": "--threshold",
  "platform.name": "--platform",
  "experiment.thresholds": "--threshold",
  "prices.server": "--server-price",
  "prices.instance": "--server-price",
  "prices.exchange": "--exchange-rate",
  "needs.prices": "--price-lists",
  "needs.constraints.keep": "--keep-services",
  "needs.data.size": "--data-size",
  "recovery.strategy": "--recovery-strategy",
  "recovery.place": "--recovery-place",
  "recovery.replica": "--replica-kind",
  "recovery.space": "--recovery-space",
  "recovery.leadTime": "--new-servers-in",
  "needs.sites.max": "--max-sites",
  "needs.sites.third": "--third-site",
  "backup.every": "--backup-every",
  "backup.takes": "--backup-takes",
  "backup.in": "--backup-in",
  "needs.backup.every": "--backup-every",
  "needs.backup.takes": "--backup-takes",
};

/**
 * Returns the flag that sets a field, usually its last key in kebab case: `downtimeCost` → `--downtime-cost`.
 * Exceptions include `--arch` for the architecture and `--set` for platform settings.
 */
export function getCliFlagForField(path: string): string {
  if (/^(drill|platform)\.settings(\.|$)/.test(path)) return "--set";
  const word = path.split(".").pop() ?? path;
  return FLAG_NAMES[path] ?? `--${word.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
}
