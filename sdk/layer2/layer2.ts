import type { Provider, Signer } from "ethers";
import { ROLLUP } from "../../protocol/abi/rollup";
import { LOAN_TYPES, type Loan } from "../../protocol/layer2/loan";
import { backoffMs } from "../backoff";
import { addressOf } from "../chain/addressOf";
import { ContractClient } from "../chain/contractClient";
import { SdkError } from "../errors";
import { typedSignature } from "../keys/typedSignature";
import { sleep } from "../sleep";
import type { Fetch } from "../transport/fetch";
import { exitBytes, fillOffer, type Exit } from "./exit";
import { L2Account } from "./l2Account";
import { l2Domain, type L2Venue } from "./l2Domain";
import { walletSigner } from "./l2Signer";
import { ASSET, RollupClient } from "./rollupClient";
import { SequencerApi, type L2Holder, type L2Leaf } from "./sequencerApi";
import { withContracts } from "../receivers/receiverRule";

const POLL_MS = 1_000;
/**
 * The longest interval between polls for a withdrawal, in milliseconds. A withdrawal takes seven days on live networks,
 * so the polling backs off until it reaches this interval.
 */
const SLOWEST_POLL_MS = 60_000;
/**
 * The number of balances per account that the sequencer takes into account when it looks up accounts. An account that
 * already has this many is skipped, because an attacker can transfer an account with no room for more balances to any
 * wallet.
 */
const RANKED_BALANCES = 16;

/**
 * The entry point for layer 2. It combines the sequencer's API with the rollup's contracts on layer 1 to deposit, find
 * a wallet's account, and withdraw. Use the returned `L2Account` to transfer and play.
 *
 * Methods throw the errors of `SequencerApi` and `RollupClient`. Those that wait for a result take an `AbortSignal`.
 * Aborting it stops the wait and throws the signal's reason, but does not undo a transaction.
 *
 * @example
 * ```ts
 * const layer2 = await Layer2.connect(rollupAddress, "https://layer2.example", provider, fetch);
 * const account = await layer2.deposit(wallet, ASSET.BNB, parseEther("0.1"), signal);
 * const balance = await account.balance(ASSET.BNB);
 * ```
 */
export class Layer2 {
  private constructor(
    /** The client for the rollup's contracts on layer 1. */
    readonly contracts: RollupClient,
    /** The client for the sequencer's HTTP API. */
    readonly sequencer: SequencerApi,
    /** The chain ID and rollup address that transactions are signed for. */
    readonly venue: L2Venue,
  ) {}

  /**
   * Connects to a rollup and its sequencer.
   *
   * @param rollup The address of the `Rollup` contract. Take it from the deployment file, never from the sequencer.
   * @param baseUrl The URL of the sequencer, such as `https://layer2.example`.
   * @param provider An ethers provider for layer 1.
   * @param fetcher The function that sends HTTP requests, usually the global `fetch`.
   * @throws `ROLLUP_MISMATCH` if the sequencer serves a different rollup or chain.
   */
  static async connect(rollup: string, baseUrl: string, provider: Provider, fetcher: Fetch): Promise<Layer2> {
    const vault = await new ContractClient(rollup, ROLLUP, provider).read("vault", []);
    const { chainId } = await provider.getNetwork();
    const layer1 = { chain: provider, contracts: withContracts({ Rollup: rollup, RollupVault: vault }) };
    const sequencer = new SequencerApi(baseUrl, fetcher, provider, layer1);
    const served = await sequencer.info();
    if (served.rollup !== rollup.toLowerCase() || served.chainId !== chainId) {
      throw new SdkError("ROLLUP_MISMATCH", { context: { rollup, chainId, served } });
    }
    return new Layer2(new RollupClient({ rollup, vault }, provider, sequencer), sequencer, { chainId, rollup });
  }

  /**
   * Finds the wallet's layer 2 account.
   *
   * An address can own several accounts, because anyone can open one for it. This method prefers accounts that have a
   * session key, and among those the one with the largest balance in `asset`. It skips accounts with 16 or more
   * balances. Use `L2Account.of` to get the other accounts.
   *
   * @param asset The layer 2 asset ID. Defaults to BNB.
   * @returns The account, which signs with `wallet`, or `undefined` if there is none, as before the first deposit.
   */
  async account(wallet: Signer, asset: number = ASSET.BNB): Promise<L2Account | undefined> {
    const all = await this.sequencer.accountsOf((await wallet.getAddress()).toLowerCase());
    const usable = all.filter(({ balances }) => balances.length < RANKED_BALANCES);
    const keyed = usable.filter(({ keys }) => keys.some(({ expiry }) => expiry !== 0n));
    const [found] = (keyed.length > 0 ? keyed : usable).sort((a, b) => Number(heldBy(b, asset) - heldBy(a, asset)));
    return found && new L2Account(this.sequencer, found.index, await walletSigner(wallet, this.venue));
  }

  /**
   * Deposits funds from layer 1 into the wallet's account, and opens an account if the wallet has none. Approve the
   * vault first if the asset is an ERC-20 token.
   *
   * If the account has no balance in this asset yet, the wallet also signs a layer 2 transaction to open one.
   *
   * @param asset The layer 2 asset ID. See `ASSET`.
   * @param amount The amount, in the asset's smallest unit.
   * @returns The account, once the sequencer has processed the deposit.
   * @throws `DEPOSIT_WOULD_FAIL` if the vault is stopped or full. The wallet has then signed nothing.
   * @throws `UNKNOWN_L2_ACCOUNT` if no account of the wallet holds the amount after a first deposit.
   */
  async deposit(wallet: Signer, asset: number, amount: bigint, signal: AbortSignal): Promise<L2Account> {
    await this.contracts.requireDeposit({ asset, amount });
    const before = await this.account(wallet, asset);
    const balance = before === undefined ? 0 : await balanceOf(before, asset);
    const entry = await this.contracts.deposit(wallet, asset, amount, await wallet.getAddress(), balance);
    while ((await this.sequencer.info()).pending.queue <= entry) {
      signal.throwIfAborted();
      await sleep(POLL_MS, signal);
    }
    return before ?? this.creditedWith(wallet, asset, amount);
  }

  /**
   * Returns the timestamp of the latest layer 1 block plus `seconds`, in Unix seconds. Use it for `startBy`,
   * `validUntil` and other signed deadlines, which must not depend on the sequencer's clock.
   */
  async after(seconds: number): Promise<bigint> {
    return (await this.contracts.time()) + BigInt(seconds);
  }

  /**
   * Withdraws funds to layer 1 and waits until the receiver is paid.
   *
   * This takes the whole challenge period, which is seven days on live networks, unless someone fills the withdrawal
   * early in exchange for its fee. If your process stops in the meantime, resume with `unpaid` and `paid`.
   *
   * @param account The account to withdraw from. It must sign as the owner, not with a session key.
   * @param amount The amount, including the fee, in the asset's smallest unit.
   * @param payer Any wallet. It pays the gas for the claim on layer 1.
   * @param terms `receiver` defaults to the account's owner. `fee` is the part of `amount` that is offered for a fast
   *   withdrawal during the next six hours, and defaults to 0.
   * @returns The withdrawal that was paid.
   * @throws `UNKNOWN_L2_LEAF` if the account has no balance in `asset`. Also throws the errors of
   *   `L2Account.send` and `paid`.
   */
  async withdraw(
    account: L2Account,
    asset: number,
    amount: bigint,
    payer: Signer,
    signal: AbortSignal,
    terms: { readonly receiver?: string; readonly fee?: bigint } = {},
  ): Promise<Exit> {
    const balance = await account.balance(asset);
    if (balance === undefined) throw new SdkError("UNKNOWN_L2_LEAF", { context: { asset } });
    const offer = terms.fee === undefined ? undefined : fillOffer(terms.fee, await this.contracts.time());
    const { exit } = await account.withdraw(balance, amount, terms.receiver, offer);
    await this.paid(exit, payer, signal);
    return exit;
  }

  /**
   * Returns an owner's withdrawals that have been neither claimed nor filled early, oldest first. Item withdrawals are
   * not included.
   */
  async unpaid(owner: string): Promise<readonly Exit[]> {
    const exits = (await this.sequencer.exitsOf(owner)).filter((leaf) => leaf.kind === "Exit");
    const states = await Promise.all(exits.map((exit) => this.contracts.fillOf(exit)));
    return exits.filter((_, i) => states[i]?.claimed === false && states[i].payer === undefined);
  }

  /**
   * Waits until the receiver of a withdrawal has been paid on layer 1. Resolves as soon as someone fills the withdrawal
   * early. Otherwise, it claims the withdrawal once its batch is final.
   *
   * @param payer Any wallet. It pays the gas for the claim.
   * @throws `TRANSACTION_LOST` if the sequencer no longer has the withdrawal.
   */
  paid(exit: Exit, payer: Signer, signal: AbortSignal): Promise<void> {
    return this.claimUnless(true, exit, payer, signal);
  }

  /**
   * Waits until a withdrawal is final and claims it from the vault, unless it has been claimed already. The vault pays
   * the account that filled the withdrawal early, or the receiver if nobody did. Unlike `paid`, this method keeps
   * waiting after an early fill, so a liquidity provider can use it to get repaid.
   *
   * @param payer Any wallet. It pays the gas for the claim.
   * @throws `TRANSACTION_LOST` if the sequencer no longer has the withdrawal.
   */
  claim(exit: Exit, payer: Signer, signal: AbortSignal): Promise<void> {
    return this.claimUnless(false, exit, payer, signal);
  }

  /**
   * Delegates part of the layer 2 quota that the wallet gets for staking COS. No funds move. The wallet signs the
   * delegation (EIP-712), and it is sent to the sequencer.
   *
   * @throws `SEQUENCER_REJECTED` if the sequencer rejects the delegation. The reason is in the error's `context`.
   */
  async lend(wallet: Pick<Signer, "signTypedData">, terms: Loan): Promise<void> {
    const loan = { ...terms, borrower: await addressOf(terms.borrower, this.sequencer.names) };
    await this.sequencer.lend(loan, await typedSignature(wallet, l2Domain(this.venue), LOAN_TYPES, loan));
  }

  private async claimUnless(isFillEnough: boolean, exit: Exit, payer: Signer, signal: AbortSignal): Promise<void> {
    for (let polls = 0; ; polls++) {
      const fill = await this.contracts.fillOf(exit);
      if (fill.claimed || (isFillEnough && fill.payer !== undefined)) return;
      const proof = await this.sequencer.proof(await this.indexOf(exit), "final");
      // The vault pays out according to the proven leaf, so if the bytes match, a successful claim pays this
      // withdrawal.
      if (proof?.leaf === exitBytes(exit)) {
        return void (await this.contracts.claimExit(payer, proof).catch(async (error: unknown) => {
          // Anyone can claim a withdrawal, so ignore the error if someone else claimed it first.
          if (!(await this.contracts.fillOf(exit)).claimed) throw error;
        }));
      }
      signal.throwIfAborted();
      await sleep(backoffMs(polls, { firstMs: POLL_MS, maxMs: SLOWEST_POLL_MS }), signal);
    }
  }

  /** Returns the current leaf index of a withdrawal, which may have changed after a rollback. */
  private async indexOf(exit: Exit): Promise<number> {
    const isIt = (leaf: L2Leaf | undefined): boolean => leaf?.kind === "Exit" && exitBytes(leaf) === exitBytes(exit);
    if (isIt(await this.sequencer.leaf(exit.index))) return exit.index;
    const found = (await this.sequencer.exitsOf(exit.owner)).find(isIt);
    if (found === undefined) throw new SdkError("TRANSACTION_LOST", { context: { ...exit } });
    return found.index;
  }

  /**
   * Finds the account that a first deposit opened. It is identified by its balance, because anyone may have opened
   * other accounts for the wallet in the meantime.
   */
  private async creditedWith(wallet: Signer, asset: number, amount: bigint): Promise<L2Account> {
    const accounts = await this.sequencer.accountsOf((await wallet.getAddress()).toLowerCase());
    const found = accounts.find((account) => heldBy(account, asset) >= amount);
    if (found === undefined) throw new SdkError("UNKNOWN_L2_ACCOUNT", { context: { asset, amount } });
    return new L2Account(this.sequencer, found.index, await walletSigner(wallet, this.venue));
  }
}

/**
 * Returns the amount in an account's first balance for an asset, which is the balance that `L2Account.balance` returns.
 */
function heldBy({ balances }: L2Holder, asset: number): bigint {
  return balances.find((balance) => balance.asset === asset)?.amount ?? 0n;
}

/**
 * Returns the leaf index of the account's balance in an asset, and opens that balance if necessary. A deposit that does
 * not specify a balance would open a second account.
 */
async function balanceOf(account: L2Account, asset: number): Promise<number> {
  const balance = await account.balance(asset);
  return balance?.index ?? ((await account.openBalance(asset)).leaves[0] as number);
}
