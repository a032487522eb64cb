import type { KubernetesManifest } from "../../kubernetes/manifests.js";
import type { CalledAddress } from "../../shared/importedService.js";
import { anyWord, toWords } from "../words.js";

const MIGRATION = anyWord("migrat(?:e|ions?) flyway liquibase alembic");

const withoutTag = (image: string): string => image.replace(/[:@][^/]*$/, "");

/**
 * Creates a function that finds the Job which migrates a schema with a given image. A workload with that image has a
 * database, even if the files do not show its address.
 */
export function indexMigrations(
  manifests: readonly KubernetesManifest[],
): (image: string | undefined) => CalledAddress | undefined {
  const byImage = new Map(
    manifests
      .filter(({ kind }) => kind === "Job")
      .flatMap(({ name, metadata, spec }) =>
        spec
          .get("template", "spec", "containers")
          .items.filter((container) => MIGRATION.test(toWords(`${name} ${container.get("name").text}`)))
          .flatMap((container) => container.get("image").text ?? [])
          .map((image) => [withoutTag(image), metadata.at] as const),
      ),
  );
  return (image = "") => {
    const at = byImage.get(withoutTag(image));
    return at && { store: "database", at, origin: "a migration Job with the same image" };
  };
}
