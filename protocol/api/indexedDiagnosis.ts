import * as z from "zod";
import { chainId, signedHeader, time } from "./indexerApi";
import { causeSchema, failureSchema, nextStepSchema, waitingReason } from "./messageDiagnosis";

/** The indexer's diagnosis of a message. It has its own file, because the explorer's proof workers load the others. */
export const diagnosisSchema = z.object({
  waiting: z
    .object({
      leg: z.enum(["message", "result"]),
      reason: waitingReason,
      chainId,
      since: time.optional(),
    })
    .optional(),
  isExpired: z.boolean().describe("True if the deadline has passed on the target before the message executed."),
  revert: z
    .string()
    .optional()
    .describe("Why the recipient currently reverts on this message, according to a simulation."),
  signed: signedHeader.optional(),
  cause: causeSchema.optional().describe("Why the message is in its state. Older indexers do not report it."),
  failure: failureSchema.optional().describe("Why the message would fail now."),
  next: nextStepSchema.optional(),
});
export type Diagnosis = z.infer<typeof diagnosisSchema>;
