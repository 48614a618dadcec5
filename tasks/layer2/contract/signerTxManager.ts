import { setTimeout as delay } from "node:timers/promises";
import { formatEther, hexlify } from "ethers";
import type { RollupContracts } from "../../../deploy/deploymentFile/deployedContracts";
import type { TransactionOutcome, TxManager } from "../../../runtime/ports";
import { ROLLUP } from "../../../protocol/abi/rollup";
import type { Store } from "../../../relayer/store/store";
import { TaskError } from "../../taskError";
import type { Session } from "../../session";
import { submit } from "../../transactions/submit";

/** How long to wait for a new block before concluding that the chain does not produce blocks on its own. */
const BLOCK_MS = 1_000;
const COMMIT = ROLLUP.getFunction("commitProof").selector;
const PROVE = ROLLUP.getFunction("proveFraud").selector;

/**
 * A transaction manager that sends the challenger's transactions from the task's account. As in every other task, each
 * transaction is described, simulated and confirmed before it is sent.
 */
export class SignerTxManager implements TxManager {
  /** True once a fraud proof may be on chain. The follower can see its effect before `submit` has resolved. */
  hasSentProof = false;
  private earned = 0n;

  constructor(
    readonly address: string,
    private readonly session: Session,
    private readonly contracts: Pick<RollupContracts, "rollup">,
    private readonly store: Pick<Store, "transactions">,
  ) {}

  /** The total reward that this run's fraud proofs have earned, in wei. */
  get reward(): bigint {
    return this.earned;
  }

  /**
   * Marks the open transactions of an earlier run as abandoned, as if they were never sent. The challenger then checks
   * again whether each one is needed.
   */
  async recover(signal: AbortSignal): Promise<AbortSignal> {
    const { chainId } = this.session;
    const left = await this.store.transactions.open({ chainId, sender: this.address });
    for (const row of left) await this.store.transactions.settleAbandoned(row);
    return signal;
  }

  async submit({ key, to, data, gasLimit }: Parameters<TxManager["submit"]>[0]): Promise<TransactionOutcome> {
    const { session, store } = this;
    const signer = await session.signer();
    const id = { chainId: session.chainId, sender: this.address, key };
    const nonce = BigInt(await signer.getNonce());
    const reserved = await store.transactions.reserve({ ...id, to, data, gasLimit, createdAt: Date.now() }, nonce);
    if (reserved.outcome !== undefined) return reserved.outcome;
    if (reserved.status === "abandoned") await store.transactions.reassign(id, reserved.nonce, nonce);
    const isProof = data.startsWith(PROVE);
    this.hasSentProof ||= isProof;
    const receipt = await submit(session, describeRollupCall(data), { to, data, gasLimit }).catch((error: unknown) => {
      if (isProof) this.hasSentProof = false;
      throw error;
    });
    const { hash, blockNumber, gasUsed } = receipt;
    const outcome = { hash, succeeded: true, blockNumber: BigInt(blockNumber), gasUsed };
    await store.transactions.settleMined(id, outcome);
    for (const log of receipt.logs) this.tell(log);
    if (!session.live && data.startsWith(COMMIT)) await this.age(blockNumber);
    return outcome;
  }

  private tell(log: { readonly topics: readonly string[]; readonly data: string }): void {
    const { say } = this.session;
    const parsed = ROLLUP.parseLog(log);
    if (parsed?.name === "ProofCommitted") say("  the proof can be submitted two blocks later");
    if (parsed?.name === "PayoutWithdrawn") say(`  paid ${formatEther(parsed.args.amount)} BNB to ${parsed.args.to}`);
    if (parsed?.name !== "FraudProven") return;
    const { number, poster, prover, reward } = parsed.args;
    this.earned += reward as bigint;
    say(`  batch ${number} and all later batches were removed. Layer 2 continues from batch ${number - 1n}`);
    say(`  ${poster} has lost its bond: ${formatEther(reward)} BNB is owed to ${prover}, and the rest is burned`);
    if (reward > 0n) say("  the reward is withdrawn next. If that fails, run this command again to withdraw it");
  }

  /**
   * Mines two blocks if a local node is idle. A proof can be submitted only two blocks after its commitment, and a
   * local node mines no blocks without transactions.
   */
  private async age(last: number): Promise<void> {
    const { provider, hre } = this.session;
    await delay(BLOCK_MS);
    if ((await provider.getBlockNumber()) > last) return;
    await hre.network.provider.send("evm_mine");
    await hre.network.provider.send("evm_mine");
  }
}

function describeRollupCall(data: string): string {
  const call = ROLLUP.parseTransaction({ data });
  switch (call?.name) {
    case "commitProof":
      return "Commit to the fraud proof, so that nobody can front-run it";
    case "proveFraud": {
      const { batch, segment } = call.args[0];
      return `Prove that segment ${segment} of batch ${batch.number} is invalid`;
    }
    case "withdraw":
      return `Withdraw the reward to ${call.args[1]}`;
    default:
      throw new TaskError(`The challenger requested an unexpected call: ${call?.name ?? hexlify(data).slice(0, 10)}`);
  }
}
