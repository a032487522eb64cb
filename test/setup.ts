import fc from "fast-check";
import { SEED } from "./sampling.js";

fc.configureGlobal({ seed: SEED });
