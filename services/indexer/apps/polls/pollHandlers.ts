import type { PollsAbi } from "../../../../protocol/abi/polls";
import type { Handlers } from "../../handlers/handler";

/**
 * Event handlers for `Polls`. Anyone can add any account to a poll, so a poll is listed as an account's own only if the
 * account created it or registered a key for it.
 */
export const POLL_HANDLERS: Handlers<PollsAbi> = {
  PollCreated({ changes, args, key, text, number }) {
    const { question, members } = args.terms;
    const pollId = text("pollId");
    const creator = text("creator");
    const rows = [...new Set([creator, ...members])].map((member) => {
      return [member, pollId, creator, Number(member === creator), number("registersUntil"), key];
    });
    changes.run(`insert into indexer_voters values ${rows.map(() => "(?, ?, ?, ?, ?, ?)").join()}`, ...rows.flat());
    changes.set("question", pollId, question);
  },
  RingKeyRegistered: ({ changes, text }) =>
    changes.run("update indexer_voters set own = 1 where member = ? and poll = ?", text("member"), text("pollId")),
};
