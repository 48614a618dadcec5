import type { ExplorerExtension } from "../../chain/webApps";
import { untranslated } from "../../ui/language";
import type { EventSentences } from "../explorer/sentences";

export const EXPLORER: ExplorerExtension = {
  sentences: untranslated({
    ProposalCreated: "{proposer} made a proposal",
    VoteCast: "{voter} voted with {weight_cos}",
    VoteCastWithParams: "{voter} voted with {weight_cos}",
    ProposalExtended: "A vote was extended until {extendedDeadline_time}",
    ProposalQueued: "A proposal was queued for {etaSeconds_time}",
    ProposalExecuted: "A proposal was executed",
    ProposalCanceled: "A proposal was cancelled",
    GrantPaid: "{receiver} got a grant of {amount_cos}",
    BaseDelaySet: "The rules of a governor were set",
    AccessManagerIgnoredSet: "The rules of a governor were set",
  } satisfies EventSentences),
};
