import { z } from "zod";

const LONGEST = 200;

/**
 * What people call a part of theirs: any line of text. Control characters would move about on a terminal, and more letters than this are
 * a mistake.
 */
export const name = z
  .string()
  .refine(
    (text) => text.trim() !== "" && text.length <= LONGEST && !/[\p{Cc}\u2028\u2029]/u.test(text),
    `a name is one line of text, of up to ${LONGEST} letters`,
  )
  .meta({ minLength: 1, maxLength: LONGEST });
