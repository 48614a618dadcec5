import type { ExplorerExtension } from "../../chain/webApps";
import { untranslated } from "../../ui/language";
import type { EventSentences } from "../explorer/sentences";

export const EXPLORER: ExplorerExtension = {
  sentences: untranslated({
    PollCreated: "{creator} created a secret poll",
    RingKeyRegistered: "{member} joined a secret poll",
    BallotCast: "A vote was cast in secret poll {pollId}",
    PrepaymentReclaimed: "{to} reclaimed {amount_coin} from a secret poll",
  } satisfies EventSentences),
};
