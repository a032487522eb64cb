import { expect, test } from "vitest";
import { decodeTextFile } from "../../../src/cli/inputFiles.js";
import type { InputError } from "../../../src/input/diagnostics/inputError.js";

const text = "title: Büro №1\narchitecture: single\n";
const utf16 = (swap: boolean) => {
  const bytes = Buffer.from(`\uFEFF${text}`, "utf16le");
  return swap ? bytes.swap16() : bytes;
};

test.each([
  ["UTF-8", Buffer.from(text)],
  ["UTF-8 with a byte order mark", Buffer.from(`\uFEFF${text}`)],
  ["UTF-16 as PowerShell writes it", utf16(false)],
  ["big-endian UTF-16", utf16(true)],
])("decodes %s", (_, bytes) => expect(decodeTextFile(bytes, "x.yaml")).toBe(text));

test("rejects a character from a legacy code page, giving its position", () => {
  const bytes = Buffer.from("architecture: single\ntitle: Büro\n", "latin1");
  const problems = () => {
    try {
      return decodeTextFile(bytes, "x.yaml");
    } catch (error) {
      return (error as InputError).problems;
    }
  };
  expect(problems()).toMatchObject([{ file: "x.yaml", line: 2, column: 9, message: expect.stringMatching(/UTF-8/) }]);
});
