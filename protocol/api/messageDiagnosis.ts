import * as z from "zod";

/*
 * The diagnosis of a cross-chain message, as the indexer's API and `--json` give it. Browser code imports only the types.
 * Addresses are in lowercase, and times are Unix seconds.
 */

const address = z.string().regex(/^0x[0-9a-f]{40}$/);
const id = z.string().regex(/^0x[0-9a-f]{64}$/);
const chainId = z.number();

/** The reasons why a message or its acknowledgment has not been delivered, in the order in which they are tested. */
export const waitingReason = z.enum([
  "NOT_FINAL",
  "NOT_INDEXED",
  "LANE_PAUSED",
  "EPOCH_OVER",
  "EPOCH_BEHIND",
  "HEADER_NOT_DUE",
  "SIGNERS_UNAVAILABLE",
  "SIGNATURES_MISSING",
  "AWAITING_DELIVERY",
]);

const obstacle = z.discriminatedUnion("code", [
  z.object({ code: waitingReason.exclude(["SIGNATURES_MISSING"]), chainId, since: z.number().optional() }),
  z.object({
    code: z.literal("SIGNATURES_MISSING"),
    chainId,
    signed: z.number(),
    required: z.number(),
    missing: z.array(address).describe("The signers from which no valid signature was obtained."),
  }),
]);
export type Obstacle = z.infer<typeof obstacle>;

const decodedError = z.object({
  name: z.string(),
  args: z.string().describe("The arguments, separated by commas. The recipient has chosen this text."),
  meaning: z.string().optional().describe("The explanation of an error of the product's own contracts."),
});
export type DecodedError = z.infer<typeof decodedError>;

export const failureSchema = z.discriminatedUnion("code", [
  z.object({ code: z.literal("REVERTED"), selector: z.string().optional(), error: decodedError.optional() }),
  z.object({
    code: z.literal("OUT_OF_GAS"),
    gasLimit: z.number(),
    sufficientGas: z.number().optional().describe("Absent if no amount was found with which the recipient succeeds."),
  }),
  z.object({ code: z.enum(["NO_CODE", "NOT_A_RECIPIENT"]), recipient: address }),
  z.object({ code: z.literal("EXPIRED"), deadline: z.number() }),
]);
export type Failure = z.infer<typeof failureSchema>;

export const causeSchema = z.union([
  obstacle,
  failureSchema,
  z.object({ code: z.literal("BLOCKED"), id, seq: z.number() }).describe("An earlier message must be delivered first."),
  z.object({ code: z.enum(["SUCCEEDED", "RETRIED", "RECLAIMED", "ACCEPTED_NOW", "NOT_SIMULATED", "OUTCOME_UNKNOWN"]) }),
]);
export type Cause = z.infer<typeof causeSchema>;

export const nextStepSchema = z.discriminatedUnion("action", [
  z.object({ action: z.enum(["none", "wait", "retry", "fixAndRetry", "reclaim", "sendAgain"]) }),
  z.object({ action: z.literal("diagnose"), id }),
  z.object({ action: z.enum(["unpause", "rotate", "restoreSigners"]), chainId }),
]);
export type NextStep = z.infer<typeof nextStepSchema>;
