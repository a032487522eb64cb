import type { ImportedTextFile } from "../../../input/configFiles/configFileText.js";
import { ignoreUnparsable } from "../../model/ignoreUnparsable.js";
import type { ProjectFormat } from "../../model/project.js";

/** Whether a file is one of the single-node samples that come with Kafka, which keep their data in /tmp. */
export const isKafkaSample = ({ file, text }: ImportedTextFile): boolean =>
  /(^|\/)(server|broker|controller|zookeeper)\.properties$/.test(file) &&
  (/^dataDir=\/tmp\/zookeeper[ \t]*$/m.test(text)
    ? !/^server\.\d/m.test(text)
    : /^log\.dirs=\/tmp\/k(afka|raft-\w+)-logs[ \t]*$/m.test(text) &&
      /^(zookeeper\.connect=|controller\.quorum\.[a-z.]+=(1@)?)localhost:\d+[ \t]*$/m.test(text));

function findReason(source: ImportedTextFile): string | undefined {
  if (isKafkaSample(source)) return "a single-node sample that comes with Kafka; pass the file to check it";
  return /^[ \t]*(replSetName *:|replSet *=)/m.test(source.text)
    ? "it lists no replica set members; add the output of rs.conf() to check them"
    : undefined;
}

/** Keeps valid config files that describe no cluster out of a repository's system. */
export const clusterlessFileFormat: ProjectFormat = {
  name: "config files without a cluster",
  find(files) {
    const candidates = files.paths.filter((file) => /\.properties$|mongo[^/]{0,60}\.(conf|cfg|ya?ml)$/.test(file));
    // People make a local Kafka cluster from server.properties and numbered copies of it.
    const copied = new Set(candidates.map((file) => /^(.*server)[-_.]?\d+\.properties$/.exec(file)?.[1]));
    const unused = candidates.flatMap((file) => {
      const text = ignoreUnparsable(() => files.read(file)) ?? "";
      if (copied.has(file.replace(/\.properties$/, "")) || /^apiVersion *:|\bmembers["']?\s*:/m.test(text)) return [];
      const reason = findReason({ file, text });
      return reason ? [{ file, reason }] : [];
    });
    return { projects: [], claimed: unused.map(({ file }) => file), unused };
  },
};
