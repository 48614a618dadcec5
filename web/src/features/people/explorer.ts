import type { ExplorerExtension } from "../../chain/webApps";
import { untranslated } from "../../ui/language";
import type { EventSentences } from "../explorer/sentences";

export const EXPLORER: ExplorerExtension = {
  sentences: untranslated({
    NameCommitted: "A name registration was started",
    NameCreated: "{holder} registered the name {name_name}",
    PrimaryNameSet: "{account} set a primary name",
    "Names.Transfer": "{from} transferred a name to {to}",
    "Names.Transfer:mint": "Minted a name to {to}",
    "Names.Approval": "{owner} approved {approved} to transfer a name",
    "Names.ApprovalForAll": "{owner} changed the approval for {operator} to transfer names",
    SavingsConfigured: "A savings account was configured for {key}",
    AllowanceSet: "A savings account’s daily limit was set to {perDay_token}",
    AllowanceSpent: "A savings account paid {amount_token} to {to}",
    CheckedIn: "The owner of a savings account checked in",
    TxScheduled: "A savings account scheduled transaction {txId} for {dueAt_time}",
    ScheduledTxExecuted: "{runner} executed scheduled savings transaction {txId}",
    ScheduledTxCancelled: "{by} cancelled scheduled savings transaction {txId}",
    AllScheduledTxsCancelled: "{by} cancelled a savings account’s scheduled payments",
    RecoveryVoteCast: "{partner} voted to recover a savings account to {newOwner}",
  } satisfies EventSentences),
};
