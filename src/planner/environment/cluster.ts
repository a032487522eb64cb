import type { Candidate } from "../candidates/candidates.js";

/** Returns the candidate before its practices were chosen. All its variants share its solution or simulation. */
export const findCluster = (candidate: Candidate): Candidate => candidate.cluster ?? candidate;
