import type { PresetCatalog } from "../../input/presets/catalog.js";
import type { ImportedService } from "../model/importedService.js";

/** Fills in the fields of a service's cluster form that come from presets. */
export function fillInPresetValues<S extends ImportedService>(service: S, catalog: PresetCatalog): S {
  const { standalone } = service;
  if (!standalone) return service;
  const fields = Object.entries(standalone.fields).map(([path, field]) => [
    path,
    field?.readPresets ? { ...field, value: field.readPresets(catalog) } : field,
  ]);
  return { ...service, standalone: { ...standalone, fields: Object.fromEntries(fields) } };
}
