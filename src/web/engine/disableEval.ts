import { z } from "zod";

// The page's Content Security Policy forbids `eval`. Zod must be told before the first schema is created.
z.config({ jitless: true });
