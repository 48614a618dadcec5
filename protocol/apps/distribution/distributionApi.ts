import * as z from "zod";
import { address, amount, count, time } from "../../api/indexerApi";

/* Schemas of the indexer's response about a token distribution. The web app imports only their types. */

const allocationSchema = z.object({
  label: z.string().describe("Chosen by the issuer."),
  beneficiary: address,
  holder: address.describe("The vesting wallet, or the beneficiary if nothing was locked."),
  amount,
  start: time,
  duration: count.describe("Seconds from the start over which the amount vests evenly."),
  cliff: count.describe("Seconds from the start before which nothing is released."),
});
export type IndexedAllocation = z.infer<typeof allocationSchema>;

export const distributionSchema = z.object({
  state: z
    .enum(["none", "filled", "broken"])
    .describe("`filled`: the token was created with exactly the declared allocations. `broken`: with other holdings."),
  allocations: z.array(allocationSchema).describe("Empty unless the state is `filled`."),
});
export type IndexedDistribution = z.infer<typeof distributionSchema>;
