import { ZeroAddress, keccak256, type Provider, type Signer, type TransactionReceipt } from "ethers";
import type { Args, FunctionName, ParsedLog } from "../../protocol/contractAbi";
import { TOKEN_TRANSFER_ERRORS } from "../../protocol/abi/tokenTransferErrors";
import { forcedBytes, needsContext } from "../../protocol/layer2/transactions/entries";
import { PRICE_MARGIN } from "../../protocol/layer2/entryPrice";
import {
  TRANSACTIONS,
  contextHashOf,
  type Transaction,
  type LeafContext,
} from "../../protocol/layer2/transactions/transactions";
import { addressOf } from "../chain/addressOf";
import { ContractClient } from "../chain/contractClient";
import { ROLLUP, type RollupAbi } from "../../protocol/abi/rollup";
import { ROLLUP_VAULT, type RollupVaultAbi } from "../../protocol/abi/rollupVault";
import { SdkError } from "../errors";
import type { LeafEvidence } from "./sequencerApi";
import { exitBytes, type Exit } from "./exit";
import { hashing } from "./ledgerDomain";

/** An event of the vault that reports a new queue entry. */
type QueueEvent = Extract<ParsedLog<RollupVaultAbi>, { args: { entry: bigint } }>;

/** Asset numbers on layer 2. */
export const ASSET = { BNB: 0, COS: 1 } as const;

/**
 * Client of layer 2's contracts on layer 1: deposits, forced transactions and payouts. The given signer pays for each
 * call.
 */
export class RollupClient {
  private readonly vault: ContractClient<RollupVaultAbi>;
  private readonly rollup: ContractClient<RollupAbi>;

  constructor(venue: { readonly rollup: string; readonly vault: string }, provider: Provider) {
    this.vault = new ContractClient(venue.vault, ROLLUP_VAULT, provider, [ROLLUP, TOKEN_TRANSFER_ERRORS]);
    this.rollup = new ContractClient(venue.rollup, ROLLUP, provider);
  }

  /**
   * Deposits an amount to layer 2; a token must be approved for the vault first. Returns the number of the queue entry;
   * the deposit is credited by the batch that consumes it.
   * @param balance Leaf of the receiver's balance in that asset; 0 opens a new account, even if the receiver has one.
   */
  async deposit(sender: Signer, asset: number, amount: bigint, to: string, balance = 0): Promise<bigint> {
    const token = await this.vault.read("tokenOf", [asset]);
    const args = [asset, amount, await this.addressOf(to), balance] as const;
    return this.enqueue(sender, "deposit", args, "Deposited", token === ZeroAddress ? amount : 0n);
  }

  /**
   * Deposits items, which must be approved for the vault first.
   * @param account Leaf of the receiver's account; 0 opens a new one.
   */
  async depositItems(sender: Signer, id: bigint, amount: bigint, to: string, account = 0): Promise<bigint> {
    return this.enqueue(sender, "depositItems", [id, amount, await this.addressOf(to), account], "ItemDeposited");
  }

  /** Deposits items as an allowance: `to` may mint as many on layer 2. */
  async depositAllowance(sender: Signer, id: bigint, amount: bigint, to: string, account = 0): Promise<bigint> {
    return this.enqueue(
      sender,
      "depositAllowance",
      [id, amount, await this.addressOf(to), account],
      "AllowanceDeposited",
    );
  }

  /** Lists a registered game on layer 2, to be played in one asset; once. */
  async listGame(sender: Signer, gameId: bigint, asset: number): Promise<bigint> {
    return this.enqueue(sender, "listGame", [gameId, asset], "GameListed");
  }

  /** Ends new stakes in a game that the registry has retired. @param game Its leaf, in one asset. */
  async closeGame(sender: Signer, gameId: bigint, game: number): Promise<bigint> {
    return this.enqueue(sender, "closeGame", [gameId, game], "GameClosed");
  }

  /**
   * Opens the market of an item in an asset, with its royalty and the marketplace's fee.
   * @param market Leaf of that market if it exists: both are renewed.
   */
  async listItem(sender: Signer, id: bigint, asset: number, market = 0): Promise<bigint> {
    return this.enqueue(sender, "listItem", [id, asset, market], "ItemListed");
  }

  /** Queues a signed transaction on layer 1, which the sequencer must execute. Anyone can do that for its signer. */
  async forceSigned(sender: Signer, signed: Uint8Array): Promise<TransactionReceipt> {
    return this.rollup.write(
      sender,
      "force",
      [signed],
      PRICE_MARGIN * (await this.rollup.read("forcePrice", [signed])),
    );
  }

  /**
   * Like `forceSigned`, without a signature: `owner` sends it itself, and may be a contract.
   * @param nonce The nonce of an earlier signature for the same transaction: then only one of the two is executed.
   * Signatures for earlier nonces that are not executed yet become void.
   * @param expected The whole context of the named leaves: the transaction has no effect if it differs. Required for
   * joining, leaving, moving and giving a seat (`sessionContext`): throws CONTEXT_MISSING without it.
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
    const bytes = forcedBytes(transaction, nonce, expected && contextHashOf(hashing, kind, expected));
    return this.forceSigned(owner, bytes);
  }

  /**
   * Pays an exit's receiver at once, less its fee; the vault pays `payer` the whole amount when it is final. A token must
   * be approved for the vault first. If the exit never becomes final, the payer loses the payment.
   */
  async advanceExit(payer: Signer, exit: Exit): Promise<TransactionReceipt> {
    const token = await this.vault.read("tokenOf", [exit.asset]);
    return this.vault.write(
      payer,
      "advanceExit",
      [exitBytes(exit)],
      token === ZeroAddress ? exit.amount - exit.fee : 0n,
    );
  }

  /** Returns who has advanced an exit, if anyone has, and whether the vault has paid it. */
  async advanceOf(exit: Exit): Promise<{ readonly payer: string | undefined; readonly claimed: boolean }> {
    const [payer, claimed] = await this.vault.read("advanceOf", [keccak256(exitBytes(exit))]);
    return { payer: payer === ZeroAddress ? undefined : payer, claimed };
  }

  /** Unix seconds of layer 1's latest block. */
  time(): Promise<bigint> {
    return this.rollup.time();
  }

  /** Pays an exit of a final batch to its receiver, or to the account that advanced it. Callable by anyone. */
  claimExit(sender: Signer, exit: LeafEvidence): Promise<TransactionReceipt> {
    return this.vault.write(sender, "claimExit", [exit.batch, proofOf(exit)]);
  }

  /** Pays the collected earnings of a game or a market to those who share them. Callable by anyone. */
  claimFees(sender: Signer, exit: LeafEvidence): Promise<TransactionReceipt> {
    return this.vault.write(sender, "claimFees", [exit.batch, proofOf(exit)]);
  }

  /** Pays a balance, an item or an allowance to the owner of its account after a freeze. Callable by anyone. */
  escape(sender: Signer, leaf: LeafEvidence, account: LeafEvidence): Promise<TransactionReceipt> {
    return this.vault.write(sender, "escape", [leaf.batch, proofOf(leaf), proofOf(account)]);
  }

  /** Pays a session to its players by its rules after a freeze. Callable by anyone. */
  escapeSession(
    sender: Signer,
    session: LeafEvidence,
    game: LeafEvidence,
    players: readonly { readonly balance: LeafEvidence; readonly account: LeafEvidence }[],
  ): Promise<TransactionReceipt> {
    const balances = players.map(({ balance }) => proofOf(balance));
    const accounts = players.map(({ account }) => proofOf(account));
    return this.vault.write(sender, "escapeSession", [
      session.batch,
      proofOf(session),
      proofOf(game),
      balances,
      accounts,
    ]);
  }

  /** Refunds a deposit after a freeze that layer 2 did not consume. Callable by anyone. */
  refund(sender: Signer, entry: bigint, bytes: string): Promise<TransactionReceipt> {
    return this.vault.write(sender, "refund", [entry, bytes]);
  }

  async isClaimed(leaf: number): Promise<boolean> {
    return await this.vault.read("isClaimed", [leaf]);
  }

  /** The amount of refused payments that waits for `owner`. */
  async owed(owner: string, asset: number): Promise<bigint> {
    const token = await this.vault.read("tokenOf", [asset]);
    return await this.vault.read("owed", [await this.addressOf(owner), token]);
  }

  async withdrawOwed(owner: Signer, asset: number, to: string): Promise<void> {
    const token = await this.vault.read("tokenOf", [asset]);
    await this.vault.write(owner, "withdraw", [token, await this.addressOf(to)]);
  }

  /** Pays for a call of the vault that adds to the queue; returns the entry's number from its event. */
  private async enqueue<Name extends FunctionName<RollupVaultAbi>>(
    sender: Signer,
    method: Name,
    args: Args<RollupVaultAbi, Name>,
    event: QueueEvent["name"],
    coins = 0n,
  ): Promise<bigint> {
    const receipt = await this.vault.write(
      sender,
      method,
      args,
      coins + PRICE_MARGIN * (await this.rollup.read("depositPrice", [])),
    );
    for (const log of receipt.logs) {
      const parsed = ROLLUP_VAULT.parseLog(log);
      if (parsed?.name === event) return parsed.args.entry;
    }
    throw new SdkError("CHAIN_FAILED", { context: { event, transaction: receipt.hash } });
  }

  private addressOf(account: string): Promise<string> {
    return addressOf(account, this.vault.provider);
  }
}

function proofOf({ index, leaf, siblings }: LeafEvidence) {
  return { index, leaf, siblings };
}
