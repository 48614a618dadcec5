import type { ExplorerExtension } from "../../chain/webApps";
import { untranslated } from "../../ui/language";
import type { EventSentences } from "../explorer/sentences";

export const EXPLORER: ExplorerExtension = {
  sentences: untranslated({
    PollCreated: "{creator} started a secret poll",
    RingKeyRegistered: "{member} takes part in a secret poll",
    BallotCast: "A vote was cast in the secret poll {pollId}",
    PrepaymentReclaimed: "{to} got {amount_coin} back from a secret poll",
  } satisfies EventSentences),
};
