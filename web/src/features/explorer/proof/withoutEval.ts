import * as z from "zod";

// By default, Zod probes whether `eval` is available, which triggers a content security policy violation report. This
// disables the probe. Import this module before defining any schema.
z.config({ jitless: true });
