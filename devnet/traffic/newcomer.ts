import { Wallet, parseEther } from "ethers";
import { getNativeBalance, type Chain } from "../../web/src/chain/chain";
import { readPositions } from "../../web/src/features/earn/positions";
import { bridgeToken, quote } from "../../web/src/features/wallet/bridge/bridgeTransfer";
import { progressOf, routesOf } from "../../web/src/features/wallet/bridge/progress";
import { delegation } from "../../web/src/features/earn/delegations";
import type { TextStore } from "../../web/src/chain/journal";
import { keyWallet } from "../../web/src/chain/keyWallet";
import { askFaucet, passDays } from "../../web/src/chain/localNetwork";
import { readStaking } from "../../web/src/features/earn/stakingView";
import { NO_REVIEW } from "../../web/src/ui/review";
import { Site } from "../../web/src/chain/site";
import { balanceOf, spend } from "../../web/src/chain/spend";
import { connectAccount, transact, type ConnectedAccount } from "../../web/src/chain/transact";
import { ask, type Server } from "../../sdk/site/server";
import type { ReadyNetwork } from "../../protocol/api/siteNetwork";
import { until } from "../site/passTime";

const AMOUNT = parseEther("1000");
/** The maximum that the new user may spend on gas in total, in wei. */
const GAS_WEI = parseEther("0.01");

/**
 * The counts for the summary of `npm start -- --once`: BNB nodes staked, bridge transfers that arrived, and nodes whose
 * BNB was withdrawn.
 */
export interface NewcomerSummary {
  readonly pledged: number;
  readonly bridged: number;
  readonly withdrawn: number;
}

export function memoryTextStore(): TextStore {
  const stored = new Map<string, string>();
  return { getItem: (key) => stored.get(key) ?? null, setItem: (key, value) => void stored.set(key, value) };
}

/**
 * Simulates a new user, with the web app's own code and server. The user stakes a BNB node, delegates COS and bridges
 * COS to the remote chain. Two years later, the user bridges it back and withdraws everything. Throws if any funds are
 * missing at the end.
 * @param mayPassTime Resolves when other traffic has finished, so that the clocks can be moved forward.
 */
export async function holdAsNewcomer(origin: string, mayPassTime: Promise<unknown>): Promise<NewcomerSummary> {
  const user = await newcomer({ origin, fetcher: fetch });
  const { site, address } = user;
  const funds = () => Promise.all([getNativeBalance(site.home, address), balanceOf(site.cos, address)]);
  const positions = async () => (await readPositions(site, address, { isFull: true })).rows;
  const nodeCount = async () => (await positions()).filter(({ key }) => key.startsWith("node")).length;
  const [nativeBalance, cos] = await funds();

  const view = await readStaking(site, address);
  for (const { action } of view.nodes.slice(0, 1)) await transact(user, action);
  await spend(user, delegation(site, view.delegation.validators[0]?.address ?? "", AMOUNT));
  const staked = await nodeCount();
  let bridged = await sendCos(user, (from) => from === site.home);
  for (const { option } of await positions()) if (option !== undefined) await transact(user, option);

  await mayPassTime;
  await passDays(site, 730);
  bridged += await sendCos(user, (from) => from !== site.home);
  await until("every position taken out", async () => {
    const left = await positions();
    for (const { action } of left) if (action !== undefined) await transact(user, action);
    return left.length === 0;
  });
  const [nativeBalanceAfter, cosAfter] = await funds();
  if (nativeBalanceAfter < nativeBalance - GAS_WEI || cosAfter <= cos) {
    throw new Error(
      `the newcomer began with ${nativeBalance} wei and ${cos} of COS, and ends with ${nativeBalanceAfter} and ${cosAfter}`,
    );
  }
  return { pledged: staked, bridged, withdrawn: staked - (await nodeCount()) };
}

async function newcomer(server: Server): Promise<ConnectedAccount> {
  const network = await ask<ReadyNetwork>(server, "/network");
  if (network.onchain === undefined) {
    throw new Error('cannot connect an account, because the /network response has no "onchain" section');
  }
  const site = new Site(server, network, network.onchain);
  const { address, privateKey } = Wallet.createRandom();
  await askFaucet(site, address);
  return connectAccount(
    site,
    { address, wallet: keyWallet(site, { address, unlock: async () => privateKey }) },
    memoryTextStore(),
    NO_REVIEW,
  );
}

/**
 * Bridges COS from the chain that `isSource` selects, and waits for the transfer to finish. Returns 1 if the amount
 * arrived, and 0 otherwise.
 */
async function sendCos(user: ConnectedAccount, isSource: (chain: Chain) => boolean): Promise<number> {
  const route = routesOf(user.site).find(({ from }) => from.symbol === "COS" && isSource(from.chain));
  if (route === undefined) throw new Error("COS has no way to the other chain");
  const before = await balanceOf(route.to, user.address);
  const id = await bridgeToken(user, { ...route, ...(await quote(route)), receiver: user.address, amount: AMOUNT });
  await until(`COS on ${route.to.chain.name}`, async () => (await progressOf(route, id)).isFinished === true);
  return Number((await balanceOf(route.to, user.address)) === before + AMOUNT);
}
