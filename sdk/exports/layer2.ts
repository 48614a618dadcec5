/**
 * Client for the layer 2 rollup: deposits, transfers, items, games and withdrawals. Start with `Layer2.connect`.
 *
 * The layer 2 state is a Merkle tree. Each account, balance, item, game and game session is a leaf of that tree, and
 * transactions refer to it by its leaf index.
 *
 * @packageDocumentation
 */
export { SCOPE } from "../../protocol/layer2/transactions/transactions";
export type { LeafContext, Transaction } from "../../protocol/layer2/transactions/transactions";
export { Layer2 } from "../layer2/layer2";
export type { Exit } from "../layer2/exit";
export type { Loan } from "../../protocol/layer2/loan";
export { LedgerAccount, payable } from "../layer2/ledgerAccount";
export type { KeyGrant, LedgerSessionTerms, OfferTerms } from "../layer2/ledgerAccount";
export type { LedgerVenue } from "../layer2/ledgerDomain";
export { keySigner, walletSigner } from "../layer2/ledgerSigner";
export type { LedgerSigner } from "../layer2/ledgerSigner";
export { ASSET, RollupClient } from "../layer2/rollupClient";
export { SequencerApi } from "../layer2/sequencerApi";
export type { LeafEvidence, LedgerLeaf, LedgerSession, Receipt, ReceiptStatus } from "../layer2/sequencerApi";
export { questEvidence } from "../layer2/questEvidence";
export type { QuestEvidence } from "../layer2/questEvidence";
export { sessionContext } from "../layer2/terms";
export type { AccountId, BalanceId, GameTerms, ItemId, MarketId, SessionId, ShownSession } from "../layer2/terms";
