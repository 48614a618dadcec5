import { join } from "node:path";
import { Wallet, getBytes, hexlify } from "ethers";
import { openSqlite } from "../../../runtime/sql/sqlite";
import { systemClock } from "../../../runtime/systemClock";
import { L2Account } from "../../../sdk/layer2/l2Account";
import { walletSigner } from "../../../sdk/layer2/l2Signer";
import type { Server } from "../../../sdk/site/server";
import { apiOf } from "../../../sdk/site/siteL2";
import { requestFunds, askToForce } from "../../../sdk/site/sponsor";
import { Budget } from "../../../services/sponsor/budget";
import { openTables } from "../../../services/sponsor/sponsorTables";
import { serverFor, type Step, type Visit } from "./visit";

/**
 * Number of IP addresses that new players connect from. In a ten-minute run, each address reaches its own limit before
 * the sponsor's total budget runs out.
 */
const IP_COUNT = 3;
/**
 * The range of steps, counted from signing a withdrawal, in which the sponsor is asked to force it. The delay lets a
 * sequencer outage begin between signing and the request.
 */
const FORCE_STEPS = { first: 5, last: 20 };

/** Returns the sum of all L2 balances of an owner, in wei. */
async function nativeBalanceOf({ network }: Visit, owner: string): Promise<bigint> {
  const accounts = await apiOf(serverFor(network, 0)).accountsOf(owner.toLowerCase());
  return accounts.flatMap(({ balances }) => balances).reduce((sum, { amount }) => sum + amount, 0n);
}

/**
 * Scenario in which new players request a gift from the sponsor. Each player sends two concurrent requests and retries
 * until one succeeds. Each must receive exactly one gift, and the gift must be counted against the budget.
 */
export function guests(visit: Visit): Step {
  const { network, promises } = visit;
  const { sponsor, directory } = network.site;
  const lines = Array.from({ length: IP_COUNT }, () => [Wallet.createRandom().address]);
  const today = new Date().getUTCDate();
  for (const [visitor, line] of lines.entries()) {
    const client = `192.0.2.${visitor}`;
    promises.add("budget", `of ${client}, wei beyond it`, 0n, async () => {
      // Budgets reset at midnight UTC, so the check is skipped if the date has changed.
      if (new Date().getUTCDate() !== today) return 0n;
      let given = 0n;
      for (const player of line) given += await nativeBalanceOf(visit, player);
      const engine = openSqlite(join(directory, "sponsor/store.sqlite"));
      const budget = new Budget(await openTables(engine), sponsor, systemClock);
      const left = await budget.left("gifts", client).finally(() => engine.close());
      const beyond = given + (left > 0n ? left : 0n) - budget.limit("gifts", client);
      return beyond > 0n ? beyond : 0n;
    });
  }
  const servers = lines.map((_, visitor) => serverFor(network, visitor));
  let turn = 0;
  return async () => {
    const visitor = turn++ % IP_COUNT;
    const line = lines[visitor] as string[];
    const server = servers[visitor] as Server;
    const player = line.at(-1) as string;
    await Promise.any([requestFunds(server, player), requestFunds(server, player)]).catch((error: AggregateError) => {
      throw error.errors[0];
    });
    promises.add("gift", `for ${player}`, sponsor.gift, () => nativeBalanceOf(visit, player));
    line.push(Wallet.createRandom().address);
  };
}

/**
 * Scenario in which a player withdraws one wei at a time, sending each transaction only to the sponsor. If the
 * sequencer is down, the sponsor must force the transaction's inclusion.
 */
export async function leaver({ network, promises }: Visit): Promise<Step> {
  const wallet = Wallet.createRandom();
  const server = serverFor(network, IP_COUNT);
  const api = apiOf(server);
  const receiver = getBytes(wallet.address);
  await requestFunds(server, wallet.address);
  const balance = async () => (await api.accountsOf(wallet.address.toLowerCase()))[0]!.balances[0]!;
  const { chains, rollup } = network.site;
  const signer = await walletSigner(wallet, { chainId: chains[0].chainId, rollup: rollup.address });
  let next: { readonly signed: string; readonly held: bigint; steps: number } | undefined;
  return async () => {
    if (next === undefined || next.steps++ === FORCE_STEPS.last) {
      next = undefined;
      const { index: from, account, amount: held } = await balance();
      const withdrawal = { kind: "Withdraw", from, amount: 1n, receiver, fee: 0n, fillDeadline: 0n } as const;
      next = { signed: hexlify(await new L2Account(api, account, signer).signOnly(withdrawal)), held, steps: 0 };
    }
    const { signed, held, steps } = next;
    if (steps < FORCE_STEPS.first) return;
    await askToForce(server, signed);
    promises.add("force", `from ${held} wei`, true, async () => (await balance()).amount < held);
    next = undefined;
  };
}
