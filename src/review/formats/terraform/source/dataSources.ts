import { renderTemplate } from "./functions/filesAndEncodings.js";
import type { Scope } from "./scope.js";
import { addAssumption, containsMarker, createValue, type Value } from "./values.js";

/** What the attribute of a data source may be computed from. */
interface DataSourceContext {
  readonly scope: Scope;
  /** Returns one of its arguments; `region` and `zone` default to those of its provider. */
  readArgument(name: string): Value | undefined;
}

type AttributeReader = (context: DataSourceContext) => Value | undefined;

const listZones =
  (separator: string): AttributeReader =>
  ({ readArgument }) => {
    const region = readArgument("region")?.data;
    const prefix = typeof region === "string" && !containsMarker(region) ? region + separator : "zone-";
    const zones = createValue([..."abc"].map((letter) => createValue(prefix + letter)));
    return addAssumption(zones, "The region is assumed to have three zones");
  };

const readRegion: AttributeReader = ({ readArgument }) => readArgument("region");

/** The attributes of data sources that need no cloud account to be known, or that can be assumed. */
export const DATA_SOURCE_ATTRIBUTES: ReadonlyMap<string, AttributeReader> = new Map(
  Object.entries<AttributeReader>({
    "aws_availability_zones.names": listZones(""),
    "aws_availability_zones.zone_ids": listZones(""),
    "google_compute_zones.names": listZones("-"),
    "aws_region.id": readRegion,
    "aws_region.name": readRegion,
    "aws_partition.partition": () => createValue("aws"),
    "aws_partition.dns_suffix": () => createValue("amazonaws.com"),
    "template_file.rendered": ({ readArgument, scope }) => {
      const template = readArgument("template");
      return template && renderTemplate(template, readArgument("vars") ?? createValue(new Map()), scope);
    },
  }),
);
