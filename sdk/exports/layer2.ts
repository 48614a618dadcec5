// Layer 2: connect, deposit, play, withdraw.
export { SCOPE } from "../../protocol/ledger/transactions";
export type { LeafContext, Transaction } from "../../protocol/ledger/transactions";
export { Layer2 } from "../rollup/layer2";
export type { Exit } from "../rollup/layer2";
export { LedgerAccount, payable } from "../rollup/ledgerAccount";
export type { KeyGrant, LedgerSessionTerms } from "../rollup/ledgerAccount";
export type { LedgerVenue } from "../rollup/ledgerDomain";
export { keySigner, walletSigner } from "../rollup/ledgerSigner";
export type { LedgerSigner } from "../rollup/ledgerSigner";
export { ASSET, RollupClient } from "../rollup/rollupClient";
export { SequencerApi } from "../rollup/sequencerApi";
export type { LeafEvidence, LedgerLeaf, LedgerSession, Receipt, ReceiptStatus } from "../rollup/sequencerApi";
export { questEvidence } from "../rollup/questEvidence";
export type { QuestEvidence } from "../rollup/questEvidence";
export { sessionContext } from "../rollup/terms";
export type { AccountId, BalanceId, GameTerms, ItemId, SessionId, ShownSession } from "../rollup/terms";
