import type { Provider, Signer } from "ethers";
import { ROLLUP } from "../../protocol/abi/rollup";
import { LOAN_TYPES, type Loan } from "../../protocol/layer2/loan";
import { addressOf } from "../chain/addressOf";
import { ContractClient } from "../chain/contractClient";
import { pause } from "../chain/pause";
import { SdkError } from "../errors";
import type { Fetch } from "../transport/fetch";
import { exitBytes, type Exit } from "./exit";
import { LedgerAccount } from "./ledgerAccount";
import { ledgerDomain, type LedgerVenue } from "./ledgerDomain";
import { walletSigner } from "./ledgerSigner";
import { ASSET, RollupClient } from "./rollupClient";
import { SequencerApi, type LedgerHolder, type LedgerLeaf } from "./sequencerApi";

const POLL_MS = 1_000;
/** A withdrawal takes seven days on live networks: its polls become rarer, down to this. */
const SLOWEST_POLL_MS = 60_000;
/** Balances of an account by which a sequencer finds it. A stranger can hand over an account that has no room for more. */
const RANKED_BALANCES = 16;

/** Layer 2 in one object: connect, deposit, play with the account, withdraw until it is paid. */
export class Layer2 {
  private constructor(
    readonly contracts: RollupClient,
    readonly sequencer: SequencerApi,
    readonly venue: LedgerVenue,
  ) {}

  /**
   * Connects to a rollup and its sequencer. Throws OTHER_ROLLUP if the sequencer serves another one.
   * @param rollup Address of the `Rollup` contract, from the deployment's record and never from the sequencer.
   * @param endpoint URL of the sequencer, such as `https://layer2.example`.
   */
  static async connect(rollup: string, endpoint: string, provider: Provider, fetcher: Fetch): Promise<Layer2> {
    const vault = await new ContractClient(rollup, ROLLUP, provider).read("vault", []);
    const { chainId } = await provider.getNetwork();
    const sequencer = new SequencerApi(endpoint, fetcher, provider);
    const served = await sequencer.info();
    if (served.rollup !== rollup.toLowerCase() || served.chainId !== chainId) {
      throw new SdkError("OTHER_ROLLUP", { context: { rollup, chainId, served } });
    }
    return new Layer2(new RollupClient({ rollup, vault }, provider), sequencer, { chainId, rollup });
  }

  /**
   * Returns the wallet's account; undefined before its first deposit was credited. Strangers can open more for it, so this
   * is one with a session key, else the richest in `asset`. `LedgerAccount.of` returns the others.
   */
  async account(wallet: Signer, asset: number = ASSET.BNB): Promise<LedgerAccount | undefined> {
    const all = await this.sequencer.accountsOf((await wallet.getAddress()).toLowerCase());
    const usable = all.filter(({ balances }) => balances.length < RANKED_BALANCES);
    const keyed = usable.filter(({ keys }) => keys.some(({ expiry }) => expiry !== 0n));
    const [found] = (keyed.length > 0 ? keyed : usable).sort((a, b) => Number(heldBy(b, asset) - heldBy(a, asset)));
    return found && new LedgerAccount(this.sequencer, found.index, await walletSigner(wallet, this.venue));
  }

  /**
   * Deposits an amount into the wallet's account, or opens one for it. Resolves with the account once the deposit is
   * credited. A token must be approved for the vault first.
   * @param asset Number of the asset on layer 2 (`ASSET`).
   */
  async deposit(wallet: Signer, asset: number, amount: bigint, signal: AbortSignal): Promise<LedgerAccount> {
    const before = await this.account(wallet, asset);
    const balance = before === undefined ? 0 : await balanceOf(before, asset);
    const entry = await this.contracts.deposit(wallet, asset, amount, await wallet.getAddress(), balance);
    while ((await this.sequencer.info()).pending.queue <= entry) {
      signal.throwIfAborted();
      await pause(POLL_MS, signal);
    }
    return before ?? this.creditedWith(wallet, asset, amount);
  }

  /**
   * Returns the Unix second that is `seconds` ahead on layer 1, for `startBy`, `validUntil` and other ends of a signature.
   * A sequencer's clock must not decide them.
   */
  async after(seconds: number): Promise<bigint> {
    return (await this.contracts.time()) + BigInt(seconds);
  }

  /**
   * Withdraws an amount, and resolves when layer 1 has paid it: at once if someone advances it for its fee, else after
   * the challenge window, which is seven days on live networks. If the program ends before, go on with `unpaid` and `paid`.
   * @param payer Pays the gas of the claim on layer 1; any wallet.
   * @param terms Default: to the owner's address, without a fee.
   */
  async withdraw(
    account: LedgerAccount,
    asset: number,
    amount: bigint,
    payer: Signer,
    signal: AbortSignal,
    terms: { readonly receiver?: string; readonly fee?: bigint } = {},
  ): Promise<Exit> {
    const balance = await account.balance(asset);
    if (balance === undefined) throw new SdkError("UNKNOWN_LEDGER_LEAF", { context: { asset } });
    const { exit } = await account.withdraw(balance, amount, terms.receiver, terms.fee);
    await this.paid(exit, payer, signal);
    return exit;
  }

  /** Returns an owner's withdrawals whose receiver has not been paid yet, oldest first. */
  async unpaid(owner: string): Promise<readonly Exit[]> {
    const exits = (await this.sequencer.exitsOf(owner)).filter((leaf) => leaf.kind === "Exit");
    const states = await Promise.all(exits.map((exit) => this.contracts.advanceOf(exit)));
    return exits.filter((_, i) => states[i]?.claimed === false && states[i].payer === undefined);
  }

  /** Waits until layer 1 has paid an exit's receiver; claims it once it is final, unless it was advanced. Throws as `claim`. */
  paid(exit: Exit, payer: Signer, signal: AbortSignal): Promise<void> {
    return this.claimUnless(true, exit, payer, signal);
  }

  /**
   * Waits until an exit is final, and has the vault pay it: to the account that advanced it, else to its receiver. Throws
   * TRANSACTION_LOST if the sequencer no longer has it.
   */
  claim(exit: Exit, payer: Signer, signal: AbortSignal): Promise<void> {
    return this.claimUnless(false, exit, payer, signal);
  }

  /** Lends a part of the quota that the wallet's staked COS gives it. Throws SEQUENCER_REFUSED with the reason. */
  async lend(wallet: Pick<Signer, "signTypedData">, terms: Loan): Promise<void> {
    const loan = { ...terms, borrower: await addressOf(terms.borrower, this.sequencer.names) };
    await this.sequencer.lend(loan, await wallet.signTypedData(ledgerDomain(this.venue), LOAN_TYPES, loan));
  }

  private async claimUnless(isAdvanceEnough: boolean, exit: Exit, payer: Signer, signal: AbortSignal): Promise<void> {
    for (let wait = POLL_MS; ; wait = Math.min(2 * wait, SLOWEST_POLL_MS)) {
      const advance = await this.contracts.advanceOf(exit);
      if (advance.claimed || (isAdvanceEnough && advance.payer !== undefined)) return;
      const proof = await this.sequencer.proof(await this.indexOf(exit), "final");
      // The vault pays what the proof's leaf says: with these bytes, a claim that succeeds has paid this exit.
      if (proof?.leaf === exitBytes(exit)) {
        return void (await this.contracts.claimExit(payer, proof).catch(async (error: unknown) => {
          // Anyone can claim it, and may have been first.
          if (!(await this.contracts.advanceOf(exit)).claimed) throw error;
        }));
      }
      signal.throwIfAborted();
      await pause(wait, signal);
    }
  }

  /** Returns an exit's present leaf, which a rollback may have changed. */
  private async indexOf(exit: Exit): Promise<number> {
    const isIt = (leaf: LedgerLeaf | undefined): boolean =>
      leaf?.kind === "Exit" && exitBytes(leaf) === exitBytes(exit);
    if (isIt(await this.sequencer.leaf(exit.index))) return exit.index;
    const found = (await this.sequencer.exitsOf(exit.owner)).find(isIt);
    if (found === undefined) throw new SdkError("TRANSACTION_LOST", { context: { ...exit } });
    return found.index;
  }

  /** Returns the account that a first deposit has opened, among those that strangers may have opened meanwhile. */
  private async creditedWith(wallet: Signer, asset: number, amount: bigint): Promise<LedgerAccount> {
    const accounts = await this.sequencer.accountsOf((await wallet.getAddress()).toLowerCase());
    const found = accounts.find((account) => heldBy(account, asset) >= amount);
    if (found === undefined) throw new SdkError("UNKNOWN_LEDGER_ACCOUNT", { context: { asset, amount } });
    return new LedgerAccount(this.sequencer, found.index, await walletSigner(wallet, this.venue));
  }
}

/** Amount of the balance that `LedgerAccount.balance` returns. */
function heldBy({ balances }: LedgerHolder, asset: number): bigint {
  return balances.find((balance) => balance.asset === asset)?.amount ?? 0n;
}

/** Returns the account's balance in an asset, and opens it if needed: a deposit without one opens a second account. */
async function balanceOf(account: LedgerAccount, asset: number): Promise<number> {
  const balance = await account.balance(asset);
  return balance?.index ?? ((await account.openBalance(asset)).leaves[0] as number);
}
