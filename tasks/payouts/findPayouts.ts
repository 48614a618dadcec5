import { ZeroAddress, dataSlice, getAddress } from "ethers";
import type { DeployedContracts } from "../../deploy/deploymentFile/deployedContracts";
import { RECENT_SECONDS, firstBlockOf } from "../../deploy/logHistory";
import { formatterOf } from "../currency";
import { missingLogs, type Session } from "../session";
import type { Call } from "../transactions/submit";
import { itemAmount, type Amount } from "./total";

/** An amount that a contract owes to an account, and the call that withdraws it. */
export interface Payout extends Amount {
  readonly source: string;
  readonly call: Call;
}

/** Tokens and items to query. No contract can list them for an account. */
export interface Holdings {
  readonly tokens: readonly string[];
  readonly items: readonly bigint[];
}

/**
 * Finds the tokens and items in which an account may be owed something. BNB, COS, layer 2 tokens and the revenue tokens
 * in the deployment file need no logs. Others are found in the logs of the last 30 days, or with `all`, in all logs.
 * Prints a note if older logs were not read.
 */
export async function findHoldings(
  session: Session,
  deployment: DeployedContracts,
  { account, all }: { readonly account: string; readonly all: boolean },
): Promise<Holdings> {
  const { revenueSplitter: splitter, games, rollup, deploymentFile } = deployment;
  const tokens = new Set([ZeroAddress, deploymentFile.contracts.COSToken?.address ?? ZeroAddress]);
  const items = new Set<bigint>();
  if (splitter === undefined || games === undefined || rollup === undefined) return { tokens: [...tokens], items: [] };
  const { channels } = games;
  const { vault } = rollup;
  for (let asset = (await vault.assetCount()) - 1n; asset > 0n; asset--) tokens.add(await vault.tokenOf(asset));
  for (const { event, args } of (deploymentFile.adminTxs ?? []).flatMap(({ events }) => events)) {
    if (event === "TokenAllowed") tokens.add(String(args.token));
  }
  const { history } = session;
  const first = firstBlockOf(deploymentFile, "RevenueSplitter");
  const from = all ? first : await history.blockBefore(RECENT_SECONDS, first);
  const deferred = channels.interface.getEvent("PayoutDeferred");
  const itemsOwed = vault.interface.getEvent("ItemsOwed");
  const allowed = splitter.interface.getEvent("TokenAllowed");
  // The account is not in the filter, so that one scan finds all three events, and serves every account.
  const address = [await channels.getAddress(), await vault.getAddress(), await splitter.getAddress()];
  const topics = [[deferred.topicHash, itemsOwed.topicHash, allowed.topicHash]];
  const search = await session.waitFor(
    "the search for payouts in the logs",
    history.scan({ address, topics }, { from }),
  );
  const addressIn = (topic: string): string => getAddress(dataSlice(topic, 12));
  for (const {
    topics: [event, subject = "", asset = ""],
  } of search.logs) {
    if (event === allowed.topicHash) tokens.add(addressIn(subject));
    else if (addressIn(subject) !== getAddress(account)) continue;
    else if (event === deferred.topicHash) tokens.add(addressIn(asset));
    else items.add(BigInt(asset));
  }
  const note = "Older payouts of items and uncommon tokens are not listed";
  if (search.failure !== undefined) session.say(`${note}, because ${missingLogs(session, search)}, or pass --token.`);
  else if (from > first) session.say(`${note}, because only the last 30 days were searched. Add --all to find them.`);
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
      found.push({ source, asset: token, amount, show: await formatterOf(session, token), call });
    }
  }
  if (rollup === undefined) return found;
  for (const id of items) {
    const amount = await rollup.vault.owedItems(account, id);
    const call = await rollup.vault.withdrawOwedItems.populateTransaction(id, to);
    if (amount > 0n) found.push({ ...itemAmount(id, amount), source: "exits of layer 2", call });
  }
  return found;
}
