import type { ExplorerExtension } from "../../chain/webApps";
import { untranslated } from "../../ui/language";
import type { EventSentences } from "../explorer/sentences";

export const EXPLORER: ExplorerExtension = {
  sentences: untranslated({
    ClubCreated: "{creator} founded club {clubId}, with a cap of {cap_token}",
    AdmissionBacked: "{member} voted to admit {account} to club {clubId}",
    ExpulsionBacked: "{member} voted to expel {account} from club {clubId}",
    MemberInvited: "Club {clubId} invited {account}",
    MemberJoined: "{member} joined club {clubId}",
    MemberExpelled: "Club {clubId} expelled {member}",
    NoticeGiven: "{member} gave notice to club {clubId} for {leavesAt_time}",
    CoverDeposited: "{member} paid {amount_token} into club {clubId}",
    CoverWithdrawn: "{member} withdrew {amount_token} from club {clubId}",
    ClaimOpened: "{member} opened claim {claimId} in club {clubId}, for {asked_token} per head",
    ClaimVoted: "{member} voted {amount_token} per head for claim {claimId}",
    ClaimShared: "{member} paid {amount_token} for claim {claimId}",
    ClaimSettled: "{member} got {amount_token} for claim {claimId}",
  } satisfies EventSentences),
};
