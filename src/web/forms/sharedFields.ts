// The targets and prices that all tabs have in common.
import type { Form } from "./field.js";

export type FormName = "compare" | "service" | "site" | "inventory" | "load";

const OF_VMS: readonly FormName[] = ["site", "inventory"];

/** For each shared value, the forms that have it. */
const SHARING_FORMS: Readonly<Record<string, readonly FormName[]>> = {
  rto: ["service", "compare", ...OF_VMS],
  rpo: ["service", "compare", ...OF_VMS],
  "site-rto": ["service", "compare", "site"],
  "site-rpo": ["service", "compare", "site"],
  availability: ["service", "compare", "inventory", "load"],
  "downtime-cost": ["service", "compare", "load", ...OF_VMS],
  prices: ["service", "compare"],
  exchange: ["service", "compare", "load"],
  "server-price": ["service", "compare", "load"],
  ...Object.fromEntries(["array-price", "growth", "platform", "storage", "witness"].map((name) => [name, OF_VMS])),
};

export const SHARED_NAMES: readonly string[] = Object.keys(SHARING_FORMS);

/** Returns the name that a shared value has in a form, if it is there. For VMs, the server that fails is a host. */
function findName(shared: string, form: FormName | undefined): string | undefined {
  if (form === undefined) return shared;
  if (!SHARING_FORMS[shared]!.includes(form)) return undefined;
  return OF_VMS.includes(form) && /^r[tp]o$/.test(shared) ? `host-${shared}` : shared;
}

const rename = (values: Form, from: FormName | undefined, to: FormName | undefined): Form =>
  Object.fromEntries(
    SHARED_NAMES.flatMap((shared) => {
      const old = findName(shared, from);
      const name = findName(shared, to);
      return old !== undefined && name !== undefined && old in values ? [[name, values[old]]] : [];
    }),
  );

/** Selects the shared values among those of a form. */
export const selectShared = (values: Form, form: FormName): Form => rename(values, form, undefined);

/** Returns the shared values that a form has, under its own names. */
export const nameShared = (shared: Form, form: FormName): Form => rename(shared, undefined, form);
