import { z } from "zod";

const MAX_NAME_LENGTH = 200;

/**
 * Schema of a user-chosen name: one line of text. Control characters would disturb a terminal, and a longer text is a
 * mistake.
 */
export const nameSchema = z
  .string()
  .refine(
    (text) => text.trim() !== "" && text.length <= MAX_NAME_LENGTH && !/[\p{Cc}\u2028\u2029]/u.test(text),
    `a name is one line of text, of up to ${MAX_NAME_LENGTH} letters`,
  )
  .meta({ minLength: 1, maxLength: MAX_NAME_LENGTH });
