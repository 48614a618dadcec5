import type { ExplorerExtension } from "../../chain/webApps";
import { untranslated } from "../../ui/language";
import type { EventSentences } from "../explorer/sentences";

export const EXPLORER: ExplorerExtension = {
  sentences: untranslated({
    CampaignCreated: "{operator} started a rewards campaign for {token}, paying up to {dailyIssue_token} a day",
    CampaignFunded: "A campaign was funded with {amount_token} in rewards and a reserve of {reserve_token}",
    PaymentMade: "{payer} paid {amount_cos} to {payee}, plus {commission_cos} in commission",
    "PaymentMade:noCommission": "{payer} paid {amount_cos} to {payee}",
    MiningDayClosed: "A day’s payments earned {issue_token} in rewards",
    MinedClaimed: "{account} claimed {amount_token} in payment rewards",
    MiningTokensLocked: "{account} locked {amount_token} to earn commission",
    MiningTokensUnlocked: "{account} unlocked {amount_token}",
    CommissionCollected: "{account} collected {amount_cos} in commission",
  } satisfies EventSentences),
};
