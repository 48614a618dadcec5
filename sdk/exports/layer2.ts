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
export { fillOffer } from "../layer2/exit";
export type { Exit, FillOffer } from "../layer2/exit";
export type { Loan } from "../../protocol/layer2/loan";
export { L2Account, payable } from "../layer2/l2Account";
export type { KeyGrant, L2SessionSettings, OfferTerms } from "../layer2/l2Account";
export type { L2Venue } from "../layer2/l2Domain";
export { keySigner, walletSigner } from "../layer2/l2Signer";
export type { L2Signer } from "../layer2/l2Signer";
export { ASSET, RollupClient } from "../layer2/rollupClient";
export type { DepositCheck, PlannedDeposit } from "../layer2/checkDeposit";
export { SequencerApi } from "../layer2/sequencerApi";
export type { LeafEvidence, L2Leaf, L2Session, Receipt, ReceiptStatus } from "../layer2/sequencerApi";
export { questEvidence } from "../layer2/questEvidence";
export type { QuestEvidence } from "../layer2/questEvidence";
export { sessionContext } from "../layer2/terms";
export type { AccountId, BalanceId, GameTerms, ItemId, MarketId, SessionId, ShownSession } from "../layer2/terms";
