import { mixture } from "../../kernel/distributions/composite/mixture.js";
import { inTurn } from "../../kernel/distributions/composite/sum.js";
import type { Law } from "../../kernel/distributions/law.js";
import type { BackupSpec } from "./backupSection.js";

/** Returns the time to restore data when the first attempt can fail, and is then repeated from another copy. */
export function allowForFailedRestore(restore: Law, { success = 1 }: BackupSpec): Law {
  if (success === 1) return restore;
  const parts = [
    { weight: success, law: restore },
    { weight: 1 - success, law: inTurn([restore, restore]) },
  ];
  return mixture({ parts });
}
