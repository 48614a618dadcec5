import type { Provider, Signer, TransactionReceipt } from "ethers";
import { ROLLUP } from "../../protocol/abi/rollup";
import { ContractClient } from "../chain/contractClient";
import { pause } from "../chain/pause";
import { SdkError } from "../errors";
import type { Fetch } from "../transport/fetch";
import { LedgerAccount } from "./ledgerAccount";
import type { LedgerVenue } from "./ledgerDomain";
import { walletSigner } from "./ledgerSigner";
import { RollupClient } from "./rollupClient";
import { SequencerApi, type LeafNamed } from "./sequencerApi";

const POLL_MS = 1_000;
/** A withdrawal takes seven days on live networks: its polls become rarer, down to this. */
const SLOWEST_POLL_MS = 60_000;

/** Withdrawal that layer 1 pays once its batch is final. */
export type Exit = LeafNamed<"Exit">;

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
    const [vault] = (await new ContractClient(rollup, ROLLUP, provider).read("vault", [])) as readonly [string];
    const { chainId } = await provider.getNetwork();
    const sequencer = new SequencerApi(endpoint, fetcher);
    const served = await sequencer.info();
    if (served.rollup !== rollup.toLowerCase() || served.chainId !== chainId) {
      throw new SdkError("OTHER_ROLLUP", { context: { rollup, chainId, served } });
    }
    return new Layer2(new RollupClient({ rollup, vault }, provider), sequencer, { chainId, rollup });
  }

  /** Returns the wallet's account; undefined before its first deposit was credited. */
  async account(wallet: Signer): Promise<LedgerAccount | undefined> {
    const signer = await walletSigner(wallet, this.venue);
    const [first] = await LedgerAccount.of(this.sequencer, signer, await wallet.getAddress());
    return first;
  }

  /**
   * Deposits an amount into the wallet's account, or opens one for it. Resolves with the account once the deposit is
   * credited. A token must be approved for the vault first.
   * @param asset Number of the asset on layer 2 (`ASSET`).
   */
  async deposit(wallet: Signer, asset: number, amount: bigint, signal: AbortSignal): Promise<LedgerAccount> {
    const before = await this.account(wallet);
    const balance = before === undefined ? 0 : await balanceOf(before, asset);
    const entry = await this.contracts.deposit(wallet, asset, amount, await wallet.getAddress(), balance);
    while ((await this.sequencer.info()).pending.queue <= entry) {
      signal.throwIfAborted();
      await pause(POLL_MS, signal);
    }
    const account = before ?? (await this.account(wallet));
    if (account === undefined) throw new SdkError("UNKNOWN_LEDGER_ACCOUNT", { context: { entry } });
    return account;
  }

  /**
   * Withdraws an amount to the owner's address on layer 1, and resolves when it is paid there: after the challenge
   * window, which is seven days on live networks. If the program ends before, go on with `unpaid` and `claim`.
   * @param payer Pays the gas of the claim on layer 1; any wallet.
   */
  async withdraw(
    account: LedgerAccount,
    asset: number,
    amount: bigint,
    payer: Signer,
    signal: AbortSignal,
  ): Promise<TransactionReceipt> {
    const balance = await account.balance(asset);
    if (balance === undefined) throw new SdkError("UNKNOWN_LEDGER_LEAF", { context: { asset } });
    const { leaves } = await account.withdraw(balance.index, amount);
    const exit = await this.sequencer.leaf(leaves[0] as number);
    if (exit?.kind !== "Exit") throw new SdkError("UNKNOWN_LEDGER_LEAF", { context: { leaves } });
    return this.claim(exit, payer, signal);
  }

  /** Returns an address's withdrawals that layer 1 has not paid yet, oldest first. */
  async unpaid(owner: string): Promise<readonly Exit[]> {
    const leaves = await this.sequencer.exitsOf(owner.toLowerCase());
    const exits = leaves.filter((leaf): leaf is Exit => leaf.kind === "Exit");
    const claimed = await Promise.all(exits.map(({ index }) => this.contracts.isClaimed(index)));
    return exits.filter((_, i) => claimed[i] === false);
  }

  /** Waits until a withdrawal is final, and has it paid. Throws TRANSACTION_LOST if its batch was rolled back. */
  async claim(exit: Exit, payer: Signer, signal: AbortSignal): Promise<TransactionReceipt> {
    for (let wait = POLL_MS; ; wait = Math.min(2 * wait, SLOWEST_POLL_MS)) {
      const proof = await this.sequencer.proof(exit.index, "final");
      if (!isSame(await this.sequencer.leaf(exit.index), exit)) {
        throw new SdkError("TRANSACTION_LOST", { context: { ...exit } });
      }
      if (proof !== undefined) return this.contracts.claimExit(payer, proof);
      signal.throwIfAborted();
      await pause(wait, signal);
    }
  }
}

/** Returns the account's balance in an asset, and opens it if needed: a deposit without one opens a second account. */
async function balanceOf(account: LedgerAccount, asset: number): Promise<number> {
  const balance = await account.balance(asset);
  return balance?.index ?? ((await account.openBalance(asset)).leaves[0] as number);
}

/** After a rollback, the leaf may be another withdrawal. */
function isSame(found: Awaited<ReturnType<SequencerApi["leaf"]>>, { owner, asset, amount }: Exit): boolean {
  return found?.kind === "Exit" && found.owner === owner && found.asset === asset && found.amount === amount;
}
