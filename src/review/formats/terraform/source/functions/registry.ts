import type { HclFunction } from "../scope.js";
import { COLLECTION_FUNCTIONS } from "./collections.js";
import { FILE_AND_ENCODING_FUNCTIONS } from "./filesAndEncodings.js";
import { NETWORK_FUNCTIONS } from "./networks.js";
import { REGULAR_EXPRESSION_FUNCTIONS } from "./regularExpressions.js";
import { STRING_FUNCTIONS } from "./strings.js";

/** The functions that are evaluated, besides `try` and `can`. Any other gives an unknown value. */
export const TERRAFORM_FUNCTIONS: ReadonlyMap<string, HclFunction> = new Map(
  Object.entries({
    ...COLLECTION_FUNCTIONS,
    ...FILE_AND_ENCODING_FUNCTIONS,
    ...NETWORK_FUNCTIONS,
    ...REGULAR_EXPRESSION_FUNCTIONS,
    ...STRING_FUNCTIONS,
  }),
);
