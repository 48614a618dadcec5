import * as z from "zod";
import { address, amount, place } from "../../api/indexerApi";

/* Schemas of the indexer's responses about payments in shops. The web app imports only their types. */

export const minPaymentSchema = z
  .enum(["0", "1", "10", "100"], "give 0, 1, 10 or 100")
  .describe("Whole COS; smaller payments are left out.");

export const paymentSchema = place.extend({
  key: z.string(),
  payer: address,
  bill: z.string().describe("The payee's number of the sale, 16 bytes."),
  token: address.describe("The mined token, which the payer chooses; zero for none."),
  amount,
  commission: amount,
});
export type IndexedPayment = z.infer<typeof paymentSchema>;
