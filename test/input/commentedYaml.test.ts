import fc from "fast-check";
import { expect, it } from "vitest";
import { formatCommentedYaml } from "../../src/input/yaml/commentedYaml.js";
import { parseYaml } from "../../src/input/yaml/parseYaml.js";

/** Arbitrary text with the characters that are special to YAML and terminals. */
const trickyText = fc
  .array(
    fc.constantFrom(
      ..."\n,\r,\r\n,\u0085,\u2028,\u2029,\t,\u001b[2J,\u0000,\u007f,\u202e,\ufeff,#, #,: ,- ,---,...,%YAML,[,{,',\",|,>,!,&a,*a,Zürich,shop,🛒".split(
        ",",
      ),
      ",",
      " ",
      "a word that is longer than a line, ".repeat(9),
    ),
    { maxLength: 9 },
  )
  .map((parts) => parts.join(""));

it("any title, value or comment survives a round trip", () => {
  fc.assert(
    fc.property(trickyText, trickyText, trickyText, (title, value, comment) => {
      const fields = [
        { path: ["title"], value, comment },
        { path: ["sites", 0, "name"], value: title, comment },
        { path: ["nodes"], value: 3, comment: undefined },
      ];
      const text = formatCommentedYaml(fields, [`Asked: ${title}`, ""]);
      expect(parseYaml(text, "s.yaml")).toMatchObject({
        data: { title: value, sites: [{ name: title }], nodes: 3 },
      });
      expect(text).toMatch(/^# Asked:/);
    }),
    { numRuns: 300 },
  );
});
