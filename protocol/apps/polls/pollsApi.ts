import * as z from "zod";
import { address, hash } from "../../api/indexerApi";

/* Schemas of the indexer's responses about secret polls. The web app imports only their types. */

export const pollListSchema = z
  .enum(["own", "known", "strangers"], "must be own, known or strangers")
  .describe(
    "`own`: the account has created them, or has a key in them. The others still take its key; `known`: their creator has one of its `own` polls.",
  );
export type PollList = z.infer<typeof pollListSchema>;

export const listedPollSchema = z.object({ pollId: hash, creator: address, question: z.string() });
export type ListedPoll = z.infer<typeof listedPollSchema>;
