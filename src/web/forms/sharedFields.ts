// The targets and prices that all tabs have in common.
import type { Form } from "./field.js";

export type FormName = "compare" | "service" | "site" | "inventory" | "load";

/** For each shared value, by its name in the form for one service, the other forms that have it. */
const SHARING_FORMS: Readonly<Record<string, readonly FormName[]>> = {
  rto: ["compare", "site", "inventory"],
  rpo: ["compare", "site", "inventory"],
  "site-rto": ["compare", "site"],
  "site-rpo": ["compare", "site"],
  availability: ["compare", "inventory", "load"],
  "downtime-cost": ["compare", "site", "inventory", "load"],
  prices: ["compare"],
  exchange: ["compare", "load"],
  "server-price": ["compare", "load"],
};

export const SHARED_NAMES: readonly string[] = Object.keys(SHARING_FORMS);

/** Returns the name that a shared value has in a form, if it is there. For VMs, the server that fails is a host. */
function findName(shared: string, form: FormName): string | undefined {
  if (form !== "service" && !SHARING_FORMS[shared]!.includes(form)) return undefined;
  return (form === "site" || form === "inventory") && /^r[tp]o$/.test(shared) ? `host-${shared}` : shared;
}

const rename = (values: Form, from: FormName, to: FormName): Form =>
  Object.fromEntries(
    SHARED_NAMES.flatMap((shared) => {
      const [old, name] = [findName(shared, from), findName(shared, to)];
      return old !== undefined && name !== undefined && old in values ? [[name, values[old]]] : [];
    }),
  );

/** Selects the shared values among those of a form. */
export const selectShared = (values: Form, form: FormName): Form => rename(values, form, "service");

/** Returns the shared values that a form has, under its own names. */
export const nameShared = (shared: Form, form: FormName): Form => rename(shared, "service", form);
