import * as z from "zod";
import { address, amount, count, time } from "../../api/indexerApi";

/* Schemas of the indexer's responses about governance. The web app imports only their types. */

export const proposalSchema = z
  .object({
    id: amount.describe("The proposal's id, in decimal digits."),
    proposer: address,
    title: z.string().describe("The beginning of its description's first line."),
    created: time,
    snapshot: time,
    deadline: time.describe("The end of the vote, with its extensions."),
    eta: time.describe("Unix seconds from which it can be executed; 0 until it is queued."),
  })
  .describe("A proposal. Its state and its tally are read from the governor.");
export type IndexedProposal = z.infer<typeof proposalSchema>;

export const wholeProposalSchema = proposalSchema.extend({
  calls: z.array(z.object({ to: address, value: amount, data: z.string() })),
  description: z.string().describe("Invalid UTF-8 bytes are replaced."),
  descriptionHash: z.string(),
});
export type WholeProposal = z.infer<typeof wholeProposalSchema>;

export const openProposalsSchema = z.object({
  rows: z.array(proposalSchema),
  more: count.describe(
    "Open proposals that are left out. None of them has had more votes cast for it, overridden ones included.",
  ),
  now: time.describe("Time of the last block that was read."),
});
export type OpenProposals = z.infer<typeof openProposalsSchema>;

export const dueVotesSchema = z.object({
  due: count,
  nextSeconds: count.optional().describe("Seconds until a vote of this account begins or ends."),
});
export type DueVotes = z.infer<typeof dueVotesSchema>;

export const simulationSchema = z.object({
  succeeds: z.boolean(),
  error: z.string().optional().describe("The name of the error, if it is one of this network's contracts."),
});
export type Simulation = z.infer<typeof simulationSchema>;
