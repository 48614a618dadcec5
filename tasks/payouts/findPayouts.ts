import { ZeroAddress } from "ethers";
import type { DeployedContracts } from "../../deploy/deploymentFile/deployedContracts";
import { eventsSince } from "../../deploy/eventLogs";
import { openCurrency } from "../currency";
import type { Session } from "../session";
import type { Call } from "../transactions/submit";

/** An amount that a contract owes to an account, and the call that withdraws it. */
export interface Payout {
  readonly source: string;
  readonly amount: bigint;
  /** The amount with its unit. */
  readonly shown: string;
  readonly call: Call;
}

/** Tokens and items to query. No contract can list them for an account. */
export interface Holdings {
  readonly tokens: readonly string[];
  readonly items: readonly bigint[];
}

/**
 * Finds the tokens and items in which an account may be owed something. Prints a warning if the RPC endpoint does not
 * serve logs.
 */
export async function findHoldings(
  session: Session,
  deployment: DeployedContracts,
  account: string,
): Promise<Holdings> {
  const { revenueSplitter: splitter, games, rollup, deploymentFile } = deployment;
  const tokens = new Set([ZeroAddress, deploymentFile.contracts.COSToken?.address ?? ZeroAddress]);
  const items = new Set<bigint>();
  if (splitter === undefined || games === undefined || rollup === undefined) return { tokens: [...tokens], items: [] };
  const [{ channels }, { vault }] = [games, rollup];
  for (let asset = (await vault.assetCount()) - 1n; asset > 0n; asset--) tokens.add(await vault.tokenOf(asset));
  const logged = await eventsSince(
    session.provider,
    deploymentFile.contracts.RevenueSplitter?.block ?? 0,
    async (from, to) => [
      ...(await splitter.queryFilter(splitter.filters.TokenAllowed(), from, to)).map(({ args }) => args.token),
      ...(await channels.queryFilter(channels.filters.PayoutDeferred(account), from, to)).map(({ args }) => args.token),
      ...(await vault.queryFilter(vault.filters.ItemsOwed(account), from, to)).map(({ args }) => args.id),
    ],
  );
  if (logged === undefined) {
    session.say(
      "The RPC endpoint does not serve logs, so only BNB, COS and layer 2 tokens were checked. Use --token to " +
        "check another token.",
    );
  }
  for (const each of logged ?? []) {
    if (typeof each === "string") tokens.add(each);
    else items.add(each);
  }
  return { tokens: [...tokens], items: [...items] };
}

/** Queries every contract that holds payouts for what it owes `account`. The returned calls send the funds to `to`. */
export async function findPayouts(
  session: Session,
  { gateway, games, revenueSplitter, rollup }: DeployedContracts,
  { account, to, tokens, items }: Holdings & { readonly account: string; readonly to: string },
): Promise<readonly Payout[]> {
  const sources = {
    "fees of deliveries": gateway,
    sessions: games?.engine,
    channels: games?.channels,
    "sales, royalties and deposits for bids": games?.marketplace,
    "a developer's revenue": revenueSplitter,
    "rewards of fraud proofs": rollup?.rollup,
    "exits of layer 2": rollup?.vault,
  };
  const found: Payout[] = [];
  for (const [source, contract] of Object.entries(sources)) {
    if (contract === undefined) continue;
    for (const token of tokens) {
      const amount = await contract.owed(account, token);
      if (amount === 0n) continue;
      const call = await contract.withdraw.populateTransaction(token, to);
      found.push({ source, amount, shown: await showAmount(session, token, amount), call });
    }
  }
  if (rollup === undefined) return found;
  for (const id of items) {
    const amount = await rollup.vault.owedItems(account, id);
    const call = await rollup.vault.withdrawOwedItems.populateTransaction(id, to);
    if (amount > 0n) found.push({ source: "exits of layer 2", amount, shown: `${amount} of item ${id}`, call });
  }
  return found;
}

/**
 * Formats a token amount. Falls back to base units, because a game channel can use any token, including one without a
 * symbol or decimals.
 */
function showAmount(session: Session, token: string, amount: bigint): Promise<string> {
  return openCurrency(session, token).then(
    ({ show }) => show(amount),
    () => `${amount} units of ${token}`,
  );
}
