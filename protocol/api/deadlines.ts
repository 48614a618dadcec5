import * as z from "zod";
import { address, time } from "./indexerApi";

/** The indexer's lists of deadlines, as paths under `/api`. */
export const DEADLINE_PATHS = {
  recoveries: "/deadlines/recoveries",
  payments: "/deadlines/payments",
  claims: "/deadlines/claims",
} as const;

export const deadlineSchema = z
  .object({
    id: z.string().describe("Stays the same for as long as the same reaction is needed."),
    kind: z.enum(["recovery", "payment", "claim", "settlement"]),
    subject: z.string().describe("The address of the savings Safe, or the ID of the club."),
    accounts: z.array(address).describe("The accounts that should react."),
    endsAt: time,
  })
  .describe("A time by which someone must react in order not to lose money.");
export type Deadline = z.infer<typeof deadlineSchema>;
