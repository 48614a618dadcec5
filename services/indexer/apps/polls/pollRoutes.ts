import { pageOf } from "../../../../protocol/api/indexerApi";
import { listedPollSchema, pollListSchema } from "../../../../protocol/apps/polls/pollsApi";
import { PAGING, PARAMETER, chainTime, paged, route, type Route } from "../../route";

const IS_KNOWN = "exists (select 1 from indexer_voters where member = it.member and own = 1 and creator = it.creator)";
const CONDITIONS = { own: "own = 1", known: `own = 0 and ${IS_KNOWN}`, strangers: `own = 0 and not ${IS_KNOWN}` };

/** The GET routes for secret polls. */
export const POLL_ROUTES: readonly Route[] = [
  route({
    path: "/polls",
    summary: "List an account's secret polls in one category, newest first",
    cost: "stored",
    input: { account: PARAMETER.address, list: pollListSchema, ...PAGING },
    output: pageOf(listedPollSchema),
    async handler(indexer, { account, list, before = "~", limit }) {
      const found = await indexer.store.query<Record<"poll" | "creator" | "key", string>>(
        `select poll, creator, key from indexer_voters it where member = ? and ${CONDITIONS[list]} and due > ? and key < ?
         order by due desc, key desc limit ${limit + 1}`,
        [account, list === "own" ? 0 : await chainTime(indexer), before],
      );
      const { rows, next } = paged(found, limit, ({ key }) => key);
      const questions = await indexer.store.entities(
        "question",
        rows.map(({ poll }) => poll),
      );
      return {
        rows: rows.map(({ poll, creator }) => ({ pollId: poll, creator, question: questions.get(poll) ?? "" })),
        next,
      };
    },
  }),
];
