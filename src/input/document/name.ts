import { z } from "zod";

const LONGEST = 200;

/**
 * Schema of a user-chosen name: one line of text. Control characters would disturb a terminal, and a longer text is a
 * mistake.
 */
export const name = z
  .string()
  .refine(
    (text) => text.trim() !== "" && text.length <= LONGEST && !/[\p{Cc}\u2028\u2029]/u.test(text),
    `a name is one line of text, of up to ${LONGEST} letters`,
  )
  .meta({ minLength: 1, maxLength: LONGEST });
