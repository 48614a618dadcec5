import { execFile } from "node:child_process";
import { setTimeout as delay } from "node:timers/promises";
import { promisify } from "node:util";
import { Wallet } from "ethers";
import { L2Account } from "../../../sdk/layer2/l2Account";
import { walletSigner, type L2Signer } from "../../../sdk/layer2/l2Signer";
import { ASSET } from "../../../sdk/layer2/rollupClient";
import { SequencerApi } from "../../../sdk/layer2/sequencerApi";

export const TRANSFERS = 400;
const PAUSE_MS = 50;
const MAX_MS = 600_000;

/** An account owner who has BNB on layer 2. It is serializable as JSON, so that it can be passed to a child process. */
export interface Payer {
  readonly sequencer: string;
  readonly chainId: number;
  readonly rollup: string;
  readonly privateKey: string;
}

/**
 * Returns the latency of each transfer in milliseconds, from the call until its receipt. The payer runs in its own
 * process. In this process, it would be delayed by the attackers' signing and by the chain's RPC endpoint, which a real
 * user would not be.
 */
export async function transferTimes(payer: Payer): Promise<readonly number[]> {
  const args = ["--require", require.resolve("tsx/cjs"), __filename, JSON.stringify(payer)];
  const { stdout } = await promisify(execFile)(process.execPath, args, { timeout: MAX_MS });
  return JSON.parse(stdout) as number[];
}

async function pay({ sequencer, chainId, rollup, privateKey }: Payer): Promise<readonly number[]> {
  const signer = await walletSigner(new Wallet(privateKey), { chainId: BigInt(chainId), rollup });
  const transfer = await firstTransfer(new SequencerApi(sequencer, fetch), signer);
  const times: number[] = [];
  for (let i = 0; i < TRANSFERS; i++) {
    const began = performance.now();
    await transfer();
    times.push(performance.now() - began);
    await delay(PAUSE_MS);
  }
  return times;
}

/**
 * Waits for the payer's deposit to arrive, and creates an account for a random recipient.
 * @returns A function that makes one transfer to that recipient.
 */
async function firstTransfer(api: SequencerApi, signer: L2Signer): Promise<() => Promise<unknown>> {
  for (;;) {
    const [account] = await L2Account.of(api, signer);
    const balance = await account?.balance(ASSET.BNB);
    if (account !== undefined && balance !== undefined) {
      const receiver = Wallet.createRandom().address;
      const { leaves } = await account.transferToNew(balance.index, receiver, 1n, balance.asset);
      return () => account.transfer(balance.index, leaves[1] as number, 1n, { receiver, asset: balance.asset });
    }
    await delay(PAUSE_MS);
  }
}

if (require.main === module) {
  void pay(JSON.parse(process.argv[2] as string) as Payer).then((times) => console.log(JSON.stringify(times)));
}
