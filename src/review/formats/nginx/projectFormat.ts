import { groupBy } from "../../../kernel/collections.js";
import { ignoreUnparsable } from "../../model/ignoreUnparsable.js";
import { getFolder } from "../../model/paths.js";
import type { ProjectFormat } from "../../model/project.js";
import { hasBalancedUpstream, nginxImporter } from "./importer.js";

const INCLUDE_FOLDER = /(?:^|\/)(?:conf\.d|stream\.d|sites-\w+|snippets|includes?|vhosts?)$/;

/**
 * Keeps nginx files that only serve files or proxy one server out of a repository's system: they describe no cluster.
 * Those beside a load-balanced upstream are left to the importer.
 */
export const nginxProjectFormat: ProjectFormat = {
  name: nginxImporter.name,
  find(files) {
    const found = files.paths
      .filter((file) => /\.(conf|cfg|template)$/.test(file))
      .flatMap((file) => {
        const text = ignoreUnparsable(() => files.read(file)) ?? "";
        return nginxImporter.recognizes({ file, text }) ? [{ file, isBalancer: hasBalancedUpstream(text) }] : [];
      });
    const installations = groupBy(found, ({ file }) => getFolder(file).replace(INCLUDE_FOLDER, "") || ".");
    const plain = [...installations.values()].filter((group) => !group.some(({ isBalancer }) => isBalancer));
    return { projects: [], claimed: plain.flat().map(({ file }) => file) };
  },
};
