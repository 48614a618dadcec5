import { ZeroAddress, keccak256, type Provider, type Signer, type TransactionReceipt } from "ethers";
import type { Args, FunctionName, ParsedLog } from "../../protocol/contractAbi";
import { TOKEN_TRANSFER_ERRORS } from "../../protocol/abi/tokenTransferErrors";
import { forcedBytes, needsContext } from "../../protocol/layer2/transactions/l1QueueEntries";
import { PRICE_MARGIN } from "../../protocol/layer2/l1QueueFee";
import {
  TRANSACTIONS,
  contextHashOf,
  type Transaction,
  type LeafContext,
} from "../../protocol/layer2/transactions/transactions";
import { addressOf } from "../chain/addressOf";
import { ContractClient } from "../chain/contractClient";
import { explainContractError } from "../chain/contractErrors";
import { ROLLUP, type RollupAbi } from "../../protocol/abi/rollup";
import { ROLLUP_VAULT, type RollupVaultAbi } from "../../protocol/abi/rollupVault";
import { SdkError } from "../errors";
import { checkDeposit, type DepositCheck, type PlannedDeposit } from "./checkDeposit";
import { checkTransaction, guestsAt } from "./checkedSigner";
import type { LeafEvidence, SequencerApi } from "./sequencerApi";
import { exitBytes, type Exit } from "./exit";
import { hashing } from "./l2Domain";
import { withContracts, type ReceiverSources } from "../receivers/receiverRule";
import { checkReceiver } from "../receivers/requireReceiver";

/** A `RollupVault` event that reports a new entry in the L1 queue. */
type QueueEvent = Extract<ParsedLog<RollupVaultAbi>, { args: { entry: bigint } }>;

/** The layer 2 asset IDs of BNB and COS. Other tokens get an ID when they are listed in the vault. */
export const ASSET = { BNB: 0, COS: 1 } as const;

/**
 * A client for the rollup's contracts on layer 1, `Rollup` and `RollupVault`. It makes deposits, forces transactions
 * past the sequencer, and claims payouts.
 *
 * Each write is sent and paid for by the signer that you pass, and resolves once it is mined. Deposits, listings and
 * forced transactions add an entry to the L1 queue, which the sequencer must process. The client sends twice the
 * current entry fee in case the fee rises, and the contract refunds the excess.
 *
 * Methods throw `CHAIN_REVERTED` if a contract reverts, `CHAIN_UNFUNDED` if the sender cannot pay for the transaction,
 * and `CHAIN_FAILED` if the RPC request fails. Deposits throw `DEPOSIT_WOULD_FAIL` if the vault is stopped or full.
 * A method that takes a receiver throws `NOT_A_RECEIVER` if it would lose the funds. Amounts are in the asset's
 * smallest unit.
 */
export class RollupClient {
  private readonly vault: ContractClient<RollupVaultAbi>;
  private readonly rollup: ContractClient<RollupAbi>;
  private readonly receivers: ReceiverSources;

  /**
   * Creates a client. `Layer2.connect` does this for you.
   *
   * @param venue The addresses of the `Rollup` and `RollupVault` contracts.
   * @param sequencer Is asked whether a receiver is a guest. No method fails because it is unavailable.
   */
  constructor(
    venue: { readonly rollup: string; readonly vault: string },
    provider: Provider,
    sequencer?: SequencerApi,
  ) {
    const contracts = withContracts({ Rollup: venue.rollup, RollupVault: venue.vault });
    this.receivers = { chain: provider, contracts, isGuest: sequencer && guestsAt(sequencer) };
    this.vault = new ContractClient(venue.vault, ROLLUP_VAULT, provider, [ROLLUP, TOKEN_TRANSFER_ERRORS]);
    this.rollup = new ContractClient(venue.rollup, ROLLUP, provider);
  }

  /**
   * Returns whether the vault would accept a deposit, and how much room is left. The guardian can stop all deposits, and
   * each asset has a deposit cap that all users share. Call this before you ask the user to approve the vault.
   *
   * @throws `CHAIN_REVERTED` with `AssetNotListed` if the asset is unknown.
   */
  async checkDeposit(deposit: PlannedDeposit): Promise<DepositCheck> {
    // Without this call, an unknown asset would look like one whose cap is 0.
    if ("asset" in deposit) await this.vault.read("tokenOf", [deposit.asset]);
    return checkDeposit(this.vault, deposit);
  }

  /** Like `checkDeposit`, but throws `DEPOSIT_WOULD_FAIL` if the vault would reject the deposit. */
  async requireDeposit(deposit: PlannedDeposit): Promise<void> {
    const { error, room } = await this.checkDeposit(deposit);
    if (error === undefined) return;
    const explanation = explainContractError(error);
    throw new SdkError("DEPOSIT_WOULD_FAIL", { context: { error, room, message: explanation?.means, ...explanation } });
  }

  /**
   * Deposits BNB or a token to layer 2. Approve the vault first if the asset is a token. The deposit is credited by the
   * batch that processes its queue entry.
   *
   * @param to The address or name of the receiver.
   * @param balance The leaf index of the receiver's balance in this asset. The default, 0, opens a new account even if
   *   the receiver already has one.
   * @returns The number of the L1 queue entry.
   */
  async deposit(sender: Signer, asset: number, amount: bigint, to: string, balance = 0): Promise<bigint> {
    await this.requireDeposit({ asset, amount });
    const token = await this.vault.read("tokenOf", [asset]);
    const args = [asset, amount, await this.receiverOf(sender, to), balance] as const;
    return this.enqueue(sender, "deposit", args, "Deposited", token === ZeroAddress ? amount : 0n);
  }

  /**
   * Deposits items to layer 2. Approve the vault for the items first.
   *
   * @param id The item's token ID in `GameAssets`.
   * @param account The leaf index of the receiver's account. The default, 0, opens a new account.
   * @returns The number of the L1 queue entry.
   */
  async depositItems(sender: Signer, id: bigint, amount: bigint, to: string, account = 0): Promise<bigint> {
    await this.requireDeposit({ item: id, amount });
    const receiver = await this.receiverOf(sender, to);
    return this.enqueue(sender, "depositItems", [id, amount, receiver, account], "ItemDeposited");
  }

  /**
   * Deposits items as a minting allowance, which lets `to` mint the same number of them on layer 2 with
   * `L2Account.mintItem`. The parameters are the same as for `depositItems`.
   *
   * @returns The number of the L1 queue entry.
   */
  async depositAllowance(sender: Signer, id: bigint, amount: bigint, to: string, account = 0): Promise<bigint> {
    await this.requireDeposit({ item: id, amount });
    const receiver = await this.receiverOf(sender, to);
    return this.enqueue(sender, "depositAllowance", [id, amount, receiver, account], "AllowanceDeposited");
  }

  /**
   * Makes a registered game playable on layer 2 in one asset. Anyone can call this, once per game and asset.
   *
   * @returns The number of the L1 queue entry.
   */
  async listGame(sender: Signer, gameId: bigint, asset: number): Promise<bigint> {
    return this.enqueue(sender, "listGame", [gameId, asset], "GameListed");
  }

  /**
   * Stops new wagers on layer 2 in a game that the registry has retired. Anyone can call this.
   *
   * @param game The leaf index of the game. A game has one leaf for each asset that it is listed in.
   * @returns The number of the L1 queue entry.
   */
  async closeGame(sender: Signer, gameId: bigint, game: number): Promise<bigint> {
    return this.enqueue(sender, "closeGame", [gameId, game], "GameClosed");
  }

  /**
   * Reverses `closeGame` for a game that the registry has reinstated. Anyone can call this.
   *
   * @param game The leaf index of the game.
   * @returns The number of the L1 queue entry.
   */
  async reopenGame(sender: Signer, gameId: bigint, game: number): Promise<bigint> {
    return this.enqueue(sender, "reopenGame", [gameId, game], "GameReopened");
  }

  /**
   * Opens the layer 2 market for an item in one asset, with the item's current royalty and the marketplace's current
   * fee. Anyone can call this.
   *
   * @param market The leaf index of the market, if it already exists. Its royalty and fee are then updated.
   * @returns The number of the L1 queue entry.
   */
  async listItem(sender: Signer, id: bigint, asset: number, market = 0): Promise<bigint> {
    return this.enqueue(sender, "listItem", [id, asset, market], "ItemListed");
  }

  /**
   * Forces the inclusion of a signed layer 2 transaction by adding it to the L1 queue. Anyone can do this on behalf of
   * the transaction's signer.
   *
   * @param signed The encoded transaction with its signature, such as the result of `L2Account.signOnly`.
   */
  async forceSigned(sender: Signer, signed: Uint8Array): Promise<TransactionReceipt> {
    const value = PRICE_MARGIN * (await this.rollup.read("forcePrice", [signed]));
    return this.rollup.write(sender, "force", [signed], { value });
  }

  /**
   * Forces the inclusion of a transaction that has no layer 2 signature. The sender of the layer 1 call authorizes it
   * instead, so this also works for an owner that is a contract.
   *
   * @param owner The owner of the layer 2 account.
   * @param nonce If you signed the same transaction earlier, pass that signature's nonce so that only one of the two is
   *   executed. This also invalidates unexecuted signatures with lower nonces.
   * @param expected The complete expected contents of the leaves that the transaction refers to. The transaction has no
   *   effect if they differ. This is required for joining, leaving, moving and giving a seat. See `sessionContext`.
   * @throws `CONTEXT_MISSING` if `expected` is incomplete, or is required and was omitted.
   */
  async force(
    owner: Signer,
    transaction: Transaction,
    nonce?: bigint,
    expected?: LeafContext,
  ): Promise<TransactionReceipt> {
    const { kind } = transaction;
    const missing = Object.keys(TRANSACTIONS[kind].leafContext).filter((name) => expected?.[name] === undefined);
    if (missing.length > 0 && (expected !== undefined || needsContext(transaction))) {
      throw new SdkError("CONTEXT_MISSING", { context: { kind, missing } });
    }
    await checkTransaction(transaction, expected ?? {}, await owner.getAddress(), this.receivers);
    const bytes = forcedBytes(transaction, nonce, expected && contextHashOf(hashing, kind, expected));
    return this.forceSigned(owner, bytes);
  }

  /**
   * Fills a fast withdrawal. `payer` pays the receiver the amount minus the fee now, and can claim the full amount from
   * the vault once the withdrawal is final. Approve the vault first if the asset is a token.
   *
   * The contract does not check that the withdrawal exists. If it never becomes final, `payer` loses the payment.
   * The call reverts with `FillDeadlinePassed` after the withdrawal's `fillDeadline`.
   */
  async fillExit(payer: Signer, exit: Exit): Promise<TransactionReceipt> {
    const token = await this.vault.read("tokenOf", [exit.asset]);
    const value = token === ZeroAddress ? exit.amount - exit.fee : 0n;
    return this.vault.write(payer, "fillExit", [exitBytes(exit)], { value });
  }

  /**
   * Returns the status of a withdrawal on layer 1.
   *
   * @returns `payer` is the account that filled the withdrawal early, if any. `claimed` is true once the vault has paid
   *   it out.
   */
  async fillOf(exit: Exit): Promise<{ readonly payer: string | undefined; readonly claimed: boolean }> {
    const [payer, claimed] = await this.vault.read("fillOf", [keccak256(exitBytes(exit))]);
    return { payer: payer === ZeroAddress ? undefined : payer, claimed };
  }

  /** Returns the timestamp of the latest layer 1 block, in Unix seconds. */
  time(): Promise<bigint> {
    return this.rollup.time();
  }

  /**
   * Claims a withdrawal from a final batch. The vault pays the account that filled it early, or the receiver if nobody
   * did. Anyone can call this.
   *
   * @param exit The proof of the withdrawal's leaf, from `SequencerApi.proof`.
   */
  claimExit(sender: Signer, exit: LeafEvidence): Promise<TransactionReceipt> {
    return this.vault.write(sender, "claimExit", [exit.batch, proofOf(exit)]);
  }

  /**
   * Pays out the fees and royalties that a game or a market has collected on layer 2. Anyone can call this.
   *
   * @param exit The proof of a `FeeExit` or `MarketExit` leaf in a final batch. After a freeze, it can also be the
   *   proof of a `Game` or `Market` leaf.
   */
  claimFees(sender: Signer, exit: LeafEvidence): Promise<TransactionReceipt> {
    return this.vault.write(sender, "claimFees", [exit.batch, proofOf(exit)], { recipients: 1 });
  }

  /**
   * Pays a balance, an item or an allowance to its owner after the rollup has been frozen. This is the rollup's escape
   * hatch. Anyone can call this.
   *
   * @param leaf The proof of the balance, item or allowance in the frozen batch.
   * @param account The proof of the account that holds it.
   */
  escape(sender: Signer, leaf: LeafEvidence, account: LeafEvidence): Promise<TransactionReceipt> {
    return this.vault.write(sender, "escape", [leaf.batch, proofOf(leaf), proofOf(account)]);
  }

  /**
   * Pays out a game session after the rollup has been frozen. A finished game is paid according to its outcome, without
   * rake. Otherwise, the wagers are refunded. Anyone can call this.
   *
   * @param session The proof of the session in the frozen batch.
   * @param game The proof of the session's game.
   * @param players The proofs of each player's balance and account, in seat order.
   */
  escapeSession(
    sender: Signer,
    session: LeafEvidence,
    game: LeafEvidence,
    players: readonly { readonly balance: LeafEvidence; readonly account: LeafEvidence }[],
  ): Promise<TransactionReceipt> {
    const balances = players.map(({ balance }) => proofOf(balance));
    const accounts = players.map(({ account }) => proofOf(account));
    const args = [session.batch, proofOf(session), proofOf(game), balances, accounts] as const;
    return this.vault.write(sender, "escapeSession", args, { recipients: players.length });
  }

  /**
   * Refunds a deposit that layer 2 had not processed when the rollup was frozen. The funds go to the deposit's
   * receiver. Anyone can call this.
   *
   * @param entry The number of the deposit's L1 queue entry.
   * @param bytes The encoded queue entry, in hex.
   */
  refund(sender: Signer, entry: bigint, bytes: string): Promise<TransactionReceipt> {
    return this.vault.write(sender, "refund", [entry, bytes]);
  }

  /** Returns true if the vault has paid out the leaf at this index, as a withdrawal or after a freeze. */
  async isClaimed(leaf: number): Promise<boolean> {
    return await this.vault.read("isClaimed", [leaf]);
  }

  /** Returns the amount that the vault holds for `owner` because payouts to it failed. See `withdrawOwed`. */
  async owed(owner: string, asset: number): Promise<bigint> {
    const token = await this.vault.read("tokenOf", [asset]);
    return await this.vault.read("owed", [await this.addressOf(owner), token]);
  }

  /** Sends everything that the vault owes to `owner` in an asset to the address or name `to`. See `owed`. */
  async withdrawOwed(owner: Signer, asset: number, to: string): Promise<void> {
    const token = await this.vault.read("tokenOf", [asset]);
    await this.vault.write(owner, "withdraw", [token, await this.receiverOf(owner, to)]);
  }

  /**
   * Calls a vault function that adds an entry to the L1 queue, and pays the entry fee. Returns the entry's number,
   * which is read from the emitted event.
   */
  private async enqueue<Name extends FunctionName<RollupVaultAbi>>(
    sender: Signer,
    method: Name,
    args: Args<RollupVaultAbi, Name>,
    event: QueueEvent["name"],
    nativeAmount = 0n,
  ): Promise<bigint> {
    const value = nativeAmount + PRICE_MARGIN * (await this.rollup.read("depositPrice", []));
    const receipt = await this.vault.write(sender, method, args, { value });
    for (const log of receipt.logs) {
      const parsed = ROLLUP_VAULT.parseLog(log);
      if (parsed?.name === event) return parsed.args.entry;
    }
    throw new SdkError("CHAIN_FAILED", { context: { event, transaction: receipt.hash } });
  }

  /** Resolves a receiver, and checks it unless it is the sender. */
  private async receiverOf(sender: Signer, to: string): Promise<string> {
    const receiver = await this.addressOf(to);
    const own = await sender.getAddress();
    if (receiver.toLowerCase() !== own.toLowerCase()) await checkReceiver(receiver, this.receivers);
    return receiver;
  }

  private addressOf(account: string): Promise<string> {
    return addressOf(account, this.vault.provider);
  }
}

function proofOf({ index, leaf, siblings }: LeafEvidence) {
  return { index, leaf, siblings };
}
