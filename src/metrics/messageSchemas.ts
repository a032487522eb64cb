import { z } from "zod";

const simpleParts = [
  z.string(),
  z.object({
    kind: z.literal("flag"),
    name: z.string(),
    value: z.string().exactOptional(),
    verb: z.string().exactOptional(),
  }),
  z.object({
    kind: z.literal("column"),
    role: z.string(),
    header: z.string(),
    unit: z.string().exactOptional(),
  }),
  z.object({
    kind: z.literal("terminal"),
    text: z.string(),
    otherwise: z.string(),
  }),
] as const;

const advicePart = z.object({
  kind: z.literal("advice"),
  parts: z.array(z.union(simpleParts)),
});

/** The key `parts`, beside a `text`. */
export const partsField = z
  .array(z.union([...simpleParts, advicePart]))
  .exactOptional()
  .describe("The text as words, flags, columns and advice on what to enter. Absent if it is only words.");

/** The key `messages`, beside texts that are bare strings. */
export const messagesField = z
  .array(z.object({ text: z.string(), parts: partsField }))
  .exactOptional()
  .describe("The parts of those strings of this object, such as notes, that name a flag or give advice.");
