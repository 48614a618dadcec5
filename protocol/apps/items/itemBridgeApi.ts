import * as z from "zod";
import { address, amount, hash } from "../../api/indexerApi";

/*
 * Schemas of the indexer's responses about items that were bridged to remote chains. The web app imports only their
 * types.
 */

const sentItemSchema = z.object({ sendId: hash, to: address, id: amount, amount });
export type SentItem = z.infer<typeof sentItemSchema>;

export const bridgedItemsSchema = z.object({
  held: z
    .array(z.object({ chainId: z.number(), id: amount, amount }))
    .describe("Items held on remote chains, oldest games first."),
  sent: z
    .array(sentItemSchema)
    .describe("The account's last 100 transfers, newest first. `sendId` is the message's id."),
  isComplete: z.boolean().describe("False if `held` was truncated."),
});
export type BridgedItems = z.infer<typeof bridgedItemsSchema>;
