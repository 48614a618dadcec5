import type { ExplorerExtension } from "../../chain/webApps";
import { untranslated } from "../../ui/language";
import type { EventSentences } from "../explorer/sentences";

export const EXPLORER: ExplorerExtension = {
  sentences: untranslated({
    ProposalCreated: "{proposer} created proposal {proposalId}",
    VoteCast: "{voter} voted on proposal {proposalId} with {weight_cos}",
    "VoteCast:for": "{voter} voted for proposal {proposalId} with {weight_cos}",
    "VoteCast:against": "{voter} voted against proposal {proposalId} with {weight_cos}",
    "VoteCast:abstain": "{voter} abstained on proposal {proposalId} with {weight_cos}",
    VoteCastWithParams: "{voter} voted on proposal {proposalId} with {weight_cos}",
    ProposalExtended: "Voting was extended until {extendedDeadline_time}",
    ProposalQueued: "A proposal was queued for {etaSeconds_time}",
    ProposalExecuted: "A proposal was executed",
    ProposalCanceled: "A proposal was cancelled",
    GrantPaid: "{receiver} received a grant of {amount_cos}",
    BaseDelaySet: "The governor’s settings changed",
    AccessManagerIgnoredSet: "The governor’s settings changed",
  } satisfies EventSentences),
};
