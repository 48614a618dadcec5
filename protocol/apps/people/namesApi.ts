import * as z from "zod";

/** A name in its ENS form; a free one has no holder. @property resembles An older name that it is easily mistaken for. */
export const indexedNameSchema = z.object({
  name: z.string(),
  holder: z.string().optional(),
  resembles: z.string().optional(),
});
export type IndexedName = z.infer<typeof indexedNameSchema>;

/** ENS forms of the names that accounts show, by their addresses in lower case. */
export const shownNamesSchema = z.record(z.string(), z.string());
export type ShownNames = z.infer<typeof shownNamesSchema>;
