// What each view shows until the question has values of its own.
import type { Form } from "./field.js";
import type { View } from "./views.js";

interface Example {
  /** The keys that the view cannot do without, such as its tables. They stay until the user replaces them. */
  readonly subject?: Readonly<Record<string, string>>;
  /** The fields for targets and prices, which the first value of the user's own drops. */
  readonly values?: Form;
}

export const EXAMPLES_OF_VIEWS: Readonly<Record<View, Example>> = {
  architectures: {},
  designs: {},
  service: { values: { rto: "4h", rpo: "15m", "downtime-cost": "$2000/h", "data-size": "2TB", survive: "site" } },
  applications: { subject: { "tables.applications": "example-applications.csv" } },
  site: {
    subject: { "tables.inventory": "example-site.csv", "tables.tiers": "example-tiers.csv" },
    values: { "restore-rate": "400MB/s", "daily-change": "2%" },
  },
  inventory: {
    subject: { "tables.inventory": "example-vms.csv", "tables.quotes": "example-quotes.csv" },
    values: { growth: "10%" },
  },
  load: {
    subject: { "capacity.demand": "4000/s", "capacity.capacityPerNode": "900/s" },
    values: { availability: "99.95%", growth: "20%", price: "$9000", horizon: "5y" },
  },
};
