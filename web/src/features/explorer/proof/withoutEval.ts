import * as z from "zod";

// Each schema would probe for `eval`, which the content security policy reports. Import this before any schema.
z.config({ jitless: true });
