import { ZeroAddress } from "ethers";
import { exitFee } from "../../../protocol/api/siteNetwork";
import { ask } from "../../../sdk/site/server";
import type { Site, Token } from "./site";
import { balanceOf } from "./spend";

/** Gas that is kept for the action itself and the next few transactions, so that they need no further withdrawal. */
export const RESERVED_GAS = 2_000_000n;

/** The funds with which an account can pay on a token's chain. */
export interface Spendable {
  /** The balance on the chain, plus the game balance that the web app can move there. */
  readonly held: bigint;
  /** The largest possible payment, which is `held` without the withdrawal fees and the gas reserve. */
  readonly max: bigint;
}

/** The sequencer's response is read without the SDK's client, which would double the script of a staking page. */
interface OwnerAccounts {
  readonly accounts: readonly { readonly balances: readonly { readonly asset: number; readonly amount: string }[] }[];
}

/** Returns no balances while the sequencer is unavailable, because they cannot be moved then. */
async function movableBalances(site: Site, token: Token, account: string): Promise<readonly bigint[]> {
  const asset = token.chain === site.home ? site.listedAt(token.address)?.asset : undefined;
  if (asset === undefined) return [];
  const path = `/rollup/owners/${account.toLowerCase()}/accounts`;
  const { accounts } = await ask<OwnerAccounts>(site.server, path).catch((): OwnerAccounts => ({ accounts: [] }));
  const balances = accounts.flatMap((each) => each.balances);
  return balances.filter((each) => each.asset === asset).map(({ amount }) => BigInt(amount));
}

export async function readSpendable(site: Site, token: Token, account: string): Promise<Spendable> {
  const isNative = token.address === ZeroAddress;
  const [onChain, movable, gasPrice] = await Promise.all([
    balanceOf(token, account),
    movableBalances(site, token, account),
    isNative ? token.chain.rpc("eth_gasPrice") : 0,
  ]);
  let held = onChain;
  let max = onChain - RESERVED_GAS * BigInt(gasPrice);
  for (const amount of movable) {
    held += amount;
    // A balance that is too small to offer the fee would make the whole payment wait for the challenge period.
    max += amount - (isNative ? exitFee(amount, BigInt(site.network.exitFee)) || amount : 0n);
  }
  return { held, max: max > 0n ? max : 0n };
}
