import { createImportedTextFile } from "../../input/configFiles/configFileText.js";
import { parseYamlConfigDocuments, type RenderedYamlFile } from "../../input/configFiles/yamlConfigTree.js";
import { createYamlScalar, withoutYamlKeys, withYamlEntries } from "../../input/configFiles/yamlTreeEdits.js";
import { kubernetesImporter } from "../formats/kubernetes/importer.js";
import { EXAMPLE_SECRET } from "../formats/kubernetes/manifests.js";
import { ignoreUnparsable } from "../model/ignoreUnparsable.js";
import { getFileName } from "../model/paths.js";
import type { RepositoryFiles } from "../model/project.js";

const isExampleSecret = (path: string): boolean =>
  [/secret/i, /example|sample|template|\.dist\b/i, /\.ya?ml\b/].every((pattern) => pattern.test(getFileName(path)));

/** Reads files such as `secret.example.yaml`, whose keys show what a Secret that is not committed holds. */
export const readExampleSecrets = (files: RepositoryFiles): RenderedYamlFile[] =>
  files.paths.filter(isExampleSecret).flatMap((file) => {
    const trees = ignoreUnparsable(() =>
      parseYamlConfigDocuments(createImportedTextFile(file, files.read(file) ?? "")),
    );
    const documents = (trees ?? [])
      .filter((tree) => tree.get("kind").text === "Secret")
      .map((tree) =>
        withYamlEntries(tree, [
          createYamlScalar(tree.get("kind"), EXAMPLE_SECRET),
          withoutYamlKeys(tree.get("metadata"), "namespace"),
        ]),
      );
    return documents[0] ? [{ file, text: "", importer: kubernetesImporter.name, documents }] : [];
  });
