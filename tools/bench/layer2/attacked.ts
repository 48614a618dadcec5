import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { JsonRpcSigner, parseEther, toQuantity, type Wallet } from "ethers";
import { mined } from "../../../sdk/chain/mined";
import { ASSET, RollupClient } from "../../../sdk/layer2/rollupClient";
import { AMPLE_GAS } from "../../../devnet/economy";
import { ACCOUNTS, startLocalNetwork, type LocalNetwork } from "../../../devnet/network";
import { Burners } from "../../chaos/actors/burners";
import { TRANSFERS, transferTimes, type Payer } from "./payer";
import { percentile } from "../../../devnet/traffic/observer";

const OPERATORS = 4;
/** How long the attackers need to use up the burst allowance of their quotas. */
const WARM_UP_MS = 5_000;
const STAKE = parseEther("100000");
const FUNDS = parseEther("1");

const p95 = (times: readonly number[]): number => Math.round(percentile(times, 95));
const progress = (line: string): void => console.log(`  ${line}`);

/**
 * Measures the latency of a staker's transfer while twelve attacker accounts make moves that each burn one million gas.
 * The attackers use the free quota, and each has its own deposit and IP address. The sequencer, chains, attackers and
 * payer all run on this machine. The four certifiers are stopped, because receipts do not wait for them and each would
 * re-execute the same moves on the same cores.
 */
export async function attackedTransfers(): Promise<Record<string, unknown>> {
  const directory = mkdtempSync(join(tmpdir(), "attacked-"));
  const ended = new AbortController();
  const options = { directory, operators: OPERATORS, blockTime: 1, pollMs: 1_000, layer2: true, useAnvil: true };
  const network = await startLocalNetwork({ ...options, onProgress: progress });
  try {
    await Promise.all(network.relayers.map((relayer) => relayer.stop()));
    const payer = await staker(network);
    progress(`${TRANSFERS} transfers without an attack`);
    const calm = await transferTimes(payer);
    progress("the attackers deposit, and open their sessions");
    const burners = await Burners.start(network, "each", 1, ended.signal);
    const burning = burners.run(ended.signal);
    await delay(WARM_UP_MS);
    progress(`${TRANSFERS} transfers under attack`);
    const attacked = await transferTimes(payer);
    ended.abort();
    await burning;
    const moves = Object.fromEntries(burners.moves);
    return { calmTransferP95Ms: p95(calm), attackedTransferP95Ms: p95(attacked), attackersMoves: moves };
  } finally {
    ended.abort();
    await network.stop();
    rmSync(directory, { recursive: true, force: true });
  }
}

/** Sets up an account with staked COS and a BNB balance on layer 2. */
async function staker({ home, sequencer }: LocalNetwork): Promise<Payer> {
  const { rollup: contracts, token, cosStaking } = home.deployment;
  if (contracts === undefined || token === undefined || cosStaking === undefined || sequencer === undefined) {
    throw new Error("the local network has no layer 2");
  }
  const payer = home.account(ACCOUNTS.bob);
  const owner = payer.signer as Wallet;
  const ecosystem = await token.ecosystemVault.getAddress();
  // Only a governance vote can move COS out of the ecosystem vault, so impersonate the vault.
  await home.node.rpc("anvil_impersonateAccount", [ecosystem]);
  await home.node.rpc("anvil_setBalance", [ecosystem, toQuantity(FUNDS)]);
  const vault = new JsonRpcSigner(home.provider, ecosystem);
  await mined(token.cos.connect(vault).transfer(owner.address, STAKE, AMPLE_GAS));
  await mined(token.cos.connect(payer).approve(cosStaking, STAKE));
  await mined(cosStaking.connect(payer).pledge(0, STAKE, 0, AMPLE_GAS));

  const domain = { chainId: BigInt(home.node.chainId), rollup: await contracts.rollup.getAddress() };
  const client = new RollupClient({ ...domain, vault: await contracts.vault.getAddress() }, home.provider);
  await client.deposit(payer, ASSET.BNB, FUNDS, owner.address);
  return { sequencer: sequencer.url, chainId: home.node.chainId, rollup: domain.rollup, privateKey: owner.privateKey };
}
