/** Whether another variable turns a variable's feature off, as `MEMCACHED_ENABLED=false` does for `MEMCACHED_HOST`. */
export function isFeatureDisabled(
  name: string,
  variables: ReadonlyMap<string, { readonly text?: string | undefined }>,
): boolean {
  const words = name.split("_", 6);
  return words
    .slice(1)
    .map((_, i) => words.slice(0, i + 1).join("_"))
    .flatMap((feature) => [`${feature}_ENABLED`, `${feature}_ENABLE`, `ENABLE_${feature}`, `USE_${feature}`])
    .some((key) => /^(false|no|off|0)$/i.test(variables.get(key)?.text ?? ""));
}
