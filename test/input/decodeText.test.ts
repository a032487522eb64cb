import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { parseTiersFile } from "../../src/index.js";
import { createChunkDecoder, decodeText } from "../../src/input/configFiles/decodeText.js";
import { runHasim } from "../cli/runCli.js";

/** The characters of Windows-1252 that Latin-1 lacks, as far as these tests need them. */
const WINDOWS_CODES: Readonly<Record<string, string>> = { "€": "\x80", "’": "\x92", "–": "\x96" };

const toUtf16 = (text: string): Buffer => Buffer.from(`\ufeff${text}`, "utf16le");

const ENCODERS: Readonly<Record<string, (text: string) => Buffer>> = {
  "UTF-8": (text) => Buffer.from(text),
  "UTF-8 with a byte order mark": (text) => Buffer.from(`\ufeff${text}`),
  "UTF-16 as PowerShell writes it": toUtf16,
  "big-endian UTF-16": (text) => toUtf16(text).swap16(),
  "Windows-1252": (text) =>
    Buffer.from(
      text.replace(/[€’–]/g, (char) => WINDOWS_CODES[char]!),
      "latin1",
    ),
};

describe.each(Object.entries(ENCODERS))("%s", (_, encode) => {
  it.each([
    "price\n£9500\n",
    "price\n9500 €\n",
    "name\nBüro\n",
    "RTO\n4–8 hours\n",
    "price\n9’500\n",
    "name\ncafé",
    "",
  ])("reads the short file %j", (text) => expect(decodeText(encode(text))).toBe(text));

  it("reads a file whose only special character comes late", () => {
    const text = `${"a,1\n".repeat(100_000)}b,£5\n`;
    expect(decodeText(encode(text)).slice(-5)).toBe("b,£5\n");
  });

  it("reads chunks that end within a character", () => {
    const text = "time,duration (µs)\n1,2 €\n";
    const bytes = encode(text);
    for (let end = encode("time,duration (µ").length; end < bytes.length; end++)
      expect([bytes.subarray(0, end), bytes.subarray(end)].map(createChunkDecoder()).join("")).toBe(text);
  });
});

describe("a file in Windows-1252", { tags: "deep" }, () => {
  const encode = ENCODERS["Windows-1252"]!;

  it("gives the tiers of UTF-8 for a table with a dash", async () => {
    const text = "Tier,Match,RTO,RPO\nBüro,Name=*,4–8 hours,24h\n";
    const [expected, actual] = await Promise.all(
      [Buffer.from(text), encode(text)].map((bytes) => parseTiersFile({ name: "tiers.csv", bytes })),
    );
    expect(expected.tiers).toMatchObject([{ name: "Büro", rto: expect.any(Number) }]);
    expect(actual.tiers).toEqual(expected.tiers);
  });

  it("keeps the title of a scenario", async () => {
    const files = { "s.yaml": encode("architecture: single\ntitle: Büro – 5 €\n") };
    expect((await runHasim(["export", "s.yaml", "--to", "json"], files)).stdout).toContain('"Büro – 5 €"');
  });
});

it("never reads valid UTF-8 as anything else", () =>
  fc.assert(
    fc.property(fc.string({ unit: "binary" }), (text) => {
      expect(decodeText(Buffer.from(`a${text}`))).toBe(`a${text}`);
    }),
  ));
