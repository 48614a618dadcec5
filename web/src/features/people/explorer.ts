import type { ExplorerExtension } from "../../chain/webApps";
import { untranslated } from "../../ui/language";
import type { EventSentences } from "../explorer/sentences";

export const EXPLORER: ExplorerExtension = {
  sentences: untranslated({
    NameCommitted: "The purchase of a name was announced",
    NameCreated: "{holder} got the name {name_name}",
    PrimaryNameSet: "{account} chose which name to show",
    "Names.Transfer": "A name went from {from} to {to}",
    "Names.Approval": "{owner} allowed {approved} to move a name",
    "Names.ApprovalForAll": "{owner} changed whether {operator} may move names",
    SavingsConfigured: "{key} became the key of the savings {safe}",
    AllowanceSet: "The savings {safe} got an allowance of {perDay_token} a day",
    AllowanceSpent: "The savings {safe} paid {amount_token} to {to}",
    CheckedIn: "The key of the savings {safe} gave a sign of life",
    TxScheduled: "The savings {safe} scheduled plan {txId} for {dueAt_time}",
    ScheduledTxExecuted: "{runner} ran plan {txId} of the savings {safe}",
    ScheduledTxCancelled: "{by} cancelled plan {txId} of the savings {safe}",
    AllScheduledTxsCancelled: "{by} cancelled the waiting payments of the savings {safe}",
    RecoveryVoteCast: "{partner} named {newOwner} as the new key of the savings {safe}",
  } satisfies EventSentences),
};
