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

/** An owner with BNB on layer 2, as JSON. */
export interface Payer {
  readonly sequencer: string;
  readonly chainId: number;
  readonly rollup: string;
  readonly privateKey: string;
}

/**
 * Returns the milliseconds of each transfer, from the call to its receipt. The payer gets a process of its own: in
 * this one it would wait for the attackers' signatures and for the chain's endpoint, which a user does not.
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

/** Waits for the payer's deposit, and opens an account for somebody else. @returns Makes a transfer to that one. */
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
