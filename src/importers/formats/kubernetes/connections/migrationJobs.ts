import { findStoreKind } from "../../../catalog/storeKinds.js";
import { anyWord, toWords } from "../../../catalog/words.js";
import type { CalledAddress } from "../../../model/importedService.js";
import type { KubernetesManifest } from "../manifests.js";
import type { PodAddressReader } from "./podAddresses.js";

const MIGRATION = anyWord("migrat(?:e|ions?) flyway liquibase alembic");

export const isDatabaseAddress = ({ host, store }: CalledAddress): boolean =>
  host !== undefined && findStoreKind(store)?.family === "database";

const withoutTag = (image: string): string => image.replace(/[:@][^/]*$/, "");

/**
 * Creates a function that finds the Job which migrates a schema with a given image. A workload with that image has a
 * database, even if its own settings do not show the address.
 */
export function indexMigrations(
  manifests: readonly KubernetesManifest[],
  reader: PodAddressReader,
): (image: string | undefined) => CalledAddress | undefined {
  const byImage = new Map(
    manifests
      .filter(({ kind }) => kind === "Job")
      .flatMap((manifest) => {
        const pod = manifest.spec.get("template", "spec");
        return pod.get("containers").items.flatMap((container) => {
          const image = container.get("image").text;
          if (!image || !MIGRATION.test(toWords(`${manifest.name} ${container.get("name").text}`))) return [];
          const { store = "database", host } =
            reader.read({ manifest, pod, container }).calls.find(isDatabaseAddress) ?? {};
          const call: CalledAddress = {
            store,
            host,
            at: manifest.metadata.at,
            basis: { kind: "reference" },
            origin: "a migration Job with the same image",
          };
          return [[withoutTag(image), call] as const];
        });
      }),
  );
  return (image = "") => byImage.get(withoutTag(image));
}
