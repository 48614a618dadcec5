import type { ExplorerExtension } from "../../chain/webApps";
import { untranslated } from "../../ui/language";
import type { EventSentences } from "../explorer/sentences";

export const EXPLORER: ExplorerExtension = {
  sentences: untranslated({
    ClubCreated: "{creator} created club {clubId} with a cap of {cap_token}",
    AdmissionBacked: "{member} voted to admit {account} to club {clubId}",
    ExpulsionBacked: "{member} voted to expel {account} from club {clubId}",
    MemberInvited: "Club {clubId} invited {account}",
    MemberJoined: "{member} joined club {clubId}",
    MemberExpelled: "Club {clubId} expelled {member}",
    NoticeGiven: "{member} gave notice to leave club {clubId} on {leavesAt_time}",
    CoverDeposited: "{member} deposited {amount_token} to club {clubId}",
    CoverWithdrawn: "{member} withdrew {amount_token} from club {clubId}",
    ClaimOpened: "{member} filed claim {claimId} in club {clubId} for {asked_token} per member",
    ClaimVoted: "{member} voted for {amount_token} per member on claim {claimId}",
    ClaimShared: "{member} paid {amount_token} for claim {claimId}",
    ClaimSettled: "{member} received {amount_token} for claim {claimId}",
  } satisfies EventSentences),
};
