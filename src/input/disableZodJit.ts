import { z } from "zod";

// Zod compiles each schema with `eval`. The web page's Content Security Policy forbids that, and in the command it
// costs more than it saves, as most schemas are used once. Import this module before any that creates a schema. The
// library does not, because the setting is global and would affect its user's schemas.
z.config({ jitless: true });
