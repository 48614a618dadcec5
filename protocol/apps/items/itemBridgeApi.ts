import * as z from "zod";
import { address, amount, hash } from "../../api/indexerApi";

/* The index's answers about items on other chains. Pages import their types only. */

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
