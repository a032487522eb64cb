import { toCurrentKey } from "../document/olderKeys.js";

/**
 * Spells the id of a preset, or the name of an assumption, as the manual does: `site.zone.mtbf` for `site.zone.life`.
 * Results and stored files hold these names, so they end in the older keys.
 */
export const formatDefaultName = (name: string): string => name.replace(/\w+$/, toCurrentKey);
