import type { ExplorerExtension } from "../../chain/webApps";
import { untranslated } from "../../ui/language";
import type { EventSentences } from "../explorer/sentences";

export const EXPLORER: ExplorerExtension = {
  sentences: untranslated({
    CampaignCreated: "{operator} operates the mining of {token}, with at most {dailyIssue_token} a day",
    CampaignFunded: "The operator brought {amount_token} to be mined, and a reserve of {reserve_token}",
    PaymentMade: "{payer} paid {amount_cos} to {payee}, and {commission_cos} of commission",
    MiningDayClosed: "A day’s payments mined {issue_token}",
    MinedClaimed: "{account} claimed {amount_token} from mining",
    MiningTokensLocked: "{account} locked {amount_token} for the commission",
    MiningTokensUnlocked: "{account} unlocked {amount_token}",
    CommissionCollected: "{account} collected {amount_cos} of commission",
  } satisfies EventSentences),
};
