import { toWords } from "../../catalog/words.js";

const ARTIFACT =
  /(?:^|-)(?:(?<!(?:source|custom|vm|os|machine|node|boot|disk)-)image(?:-(?:tag|ur[il]|digest|ref))?|(?:artifact|package|zip)-(?:key|path|ur[il]))$/;

/** Whether a variable or parameter is for what a pipeline builds. Such a one is left empty until there is a first build. */
export const namesBuildArtifact = (name: string): boolean => ARTIFACT.test(toWords(name));
