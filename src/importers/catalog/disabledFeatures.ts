type Variables = ReadonlyMap<string, { readonly text?: string | undefined }>;

/** Lists the values of the variables that turn a variable's feature on or off, as `MEMCACHED_ENABLED` does for `MEMCACHED_HOST`. */
export function listFeatureSwitches(name: string, variables: Variables): string[] {
  const words = name.split("_", 6);
  return words
    .slice(1)
    .map((_, i) => words.slice(0, i + 1).join("_"))
    .flatMap((feature) => [`${feature}_ENABLED`, `${feature}_ENABLE`, `ENABLE_${feature}`, `USE_${feature}`])
    .flatMap((key) => variables.get(key)?.text ?? []);
}

/** Whether a variable belongs to a feature that another variable turns off. */
export const isFeatureDisabled = (name: string, variables: Variables): boolean =>
  listFeatureSwitches(name, variables).some((text) => /^(false|no|off|0)$/i.test(text));
