import { z } from "zod";

// The page's policy lets no text be run as code. Zod has to know before the first schema is made.
z.config({ jitless: true });
