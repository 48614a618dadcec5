import * as z from "zod";

/**
 * A name in ENS form, as the indexer returns it. `holder` is absent if the name is available. `resembles` is an older
 * name that this one can easily be mistaken for.
 */
export const indexedNameSchema = z.object({
  name: z.string(),
  holder: z.string().optional(),
  resembles: z.string().optional(),
});
export type IndexedName = z.infer<typeof indexedNameSchema>;

/** The display names of accounts in ENS form, keyed by lowercase address. */
export const shownNamesSchema = z.record(z.string(), z.string());
export type ShownNames = z.infer<typeof shownNamesSchema>;
