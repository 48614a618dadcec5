import { join } from "node:path";
import { Wallet, getBytes, hexlify } from "ethers";
import { openSqlite } from "../../../runtime/sql/sqlite";
import { systemClock } from "../../../runtime/systemClock";
import { L2Account } from "../../../sdk/layer2/l2Account";
import { walletSigner } from "../../../sdk/layer2/l2Signer";
import { apiOf } from "../../../sdk/site/siteL2";
import { requestFunds, askToForce } from "../../../sdk/site/sponsor";
import { Budget } from "../../../services/sponsor/budget";
import { openTables } from "../../../services/sponsor/sponsorTables";
import { serverFor, type Step, type Visit } from "./visit";

/** Network addresses of the guests. Each reaches its limit in a run of ten minutes, before the whole budget ends. */
const IP_COUNT = 3;
/** Steps after a signature in which the sponsor is asked. The delay lets an outage begin between the two. */
const FORCE_STEPS = { first: 5, last: 20 };

/** Returns the wei in all balances of an owner. */
async function nativeBalanceOf({ network }: Visit, owner: string): Promise<bigint> {
  const accounts = await apiOf(serverFor(network, 0)).accountsOf(owner.toLowerCase());
  return accounts.flatMap(({ balances }) => balances).reduce((sum, { amount }) => sum + amount, 0n);
}

/** New guests ask the sponsor for a gift, twice at once, until it answers. Each gets one, and the budget counts it. */
export function guests(visit: Visit): Step {
  const { network, promises } = visit;
  const { sponsor, directory } = network.site;
  const lines = Array.from({ length: IP_COUNT }, () => [Wallet.createRandom().address]);
  const today = new Date().getUTCDate();
  for (const [visitor, line] of lines.entries()) {
    const client = `192.0.2.${visitor}`;
    promises.add("budget", `of ${client}, wei beyond it`, 0n, async () => {
      // Budgets begin anew at midnight.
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
  let turn = 0;
  return async () => {
    const visitor = turn++ % IP_COUNT;
    const [line, server] = [lines[visitor] as string[], serverFor(network, visitor)];
    const player = line.at(-1) as string;
    await Promise.any([requestFunds(server, player), requestFunds(server, player)]).catch((error: AggregateError) => {
      throw error.errors[0];
    });
    promises.add("gift", `for ${player}`, sponsor.gift, () => nativeBalanceOf(visit, player));
    line.push(Wallet.createRandom().address);
  };
}

/** A guest withdraws one wei at a time through the sponsor alone, which must force it if the sequencer is down. */
export async function leaver({ network, promises }: Visit): Promise<Step> {
  const [wallet, server] = [Wallet.createRandom(), serverFor(network, IP_COUNT)];
  const [api, receiver] = [apiOf(server), getBytes(wallet.address)];
  await requestFunds(server, wallet.address);
  const balance = async () => (await api.accountsOf(wallet.address.toLowerCase()))[0]!.balances[0]!;
  const { chains, rollup } = network.site;
  const signer = await walletSigner(wallet, { chainId: chains[0].chainId, rollup: rollup.address });
  let next: { readonly signed: string; readonly held: bigint; steps: number } | undefined;
  return async () => {
    if (next === undefined || next.steps++ === FORCE_STEPS.last) {
      next = undefined;
      const { index: from, account, amount: held } = await balance();
      const withdrawal = { kind: "Withdraw", from, amount: 1n, receiver, fee: 0n } as const;
      next = { signed: hexlify(await new L2Account(api, account, signer).signOnly(withdrawal)), held, steps: 0 };
    }
    const { signed, held, steps } = next;
    if (steps < FORCE_STEPS.first) return;
    await askToForce(server, signed);
    promises.add("force", `from ${held} wei`, true, async () => (await balance()).amount < held);
    next = undefined;
  };
}
