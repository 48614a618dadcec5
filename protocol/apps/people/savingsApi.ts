import * as z from "zod";
import { address, amount, count, time } from "../../api/indexerApi";

/* Schemas of the indexer's responses about savings. The web app imports only their types. */

export const saverSchema = z
  .object({
    accepted: z.array(address).describe("The first Safes in which the account itself has called the module."),
    invited: z.array(address).describe("The newest other ones. Anybody can make anybody an owner of a Safe."),
  })
  .describe("Genuine Safes with the savings module, of which an account is an owner.");
export type Saver = z.infer<typeof saverSchema>;

export const scheduledTxSchema = z
  .object({
    safe: address,
    txId: count,
    administers: z.boolean(),
    dueAt: time.describe(
      "Unix seconds of the run after the last one that was made. `scheduledTxOf` leaves out missed ones.",
    ),
    everySeconds: count,
    call: z
      .object({ to: address, value: amount, data: z.string(), tip: amount })
      .optional()
      .describe("Absent if its data is longer than 1,024 bytes."),
  })
  .describe("A call that a Safe's key has scheduled and that is not completed, voided or expired.");
export type IndexedScheduledTx = z.infer<typeof scheduledTxSchema>;

export const openScheduledTxsSchema = z.object({ scheduledTxs: z.array(scheduledTxSchema), hasMore: z.boolean() });
export type OpenScheduledTxs = z.infer<typeof openScheduledTxsSchema>;
