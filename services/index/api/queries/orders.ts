import { ZeroAddress, toBeHex } from "ethers";
import { MARKETPLACE } from "../../../../protocol/abi/marketplace";
import type { IndexedOrder } from "../../../../protocol/api/indexApi";
import { SIDE, orderHash, readOrderFile } from "../../../../protocol/game/marketOrder";
import { ContractRevert } from "../../../../runtime/errors";
import { HttpError } from "../../../../runtime/http/httpError";
import { Changes } from "../../changes";
import type { Facts } from "../../facts";
import { known, type Index } from "../route";

/** Orders that are kept for one maker, and shown for one item. */
export const MOST_ORDERS = { maker: 20, item: 10 } as const;
/** An account without code or key. */
const TAKER = "0x000000000000000000000000000000000000dead";

type Stored = Facts["order"];

const idOf = ({ order, hash }: IndexedOrder): string => `${order.id}:${toBeHex(order.unitPrice, 16)}:${hash}`;

/** Stores an order file that can be filled now. Throws BAD_ORDER and TOO_MANY_ORDERS. */
export async function addOrder(index: Index, file: unknown, signal: AbortSignal): Promise<{ readonly hash: string }> {
  const bad = (why: string): HttpError => new HttpError(400, "BAD_ORDER", why);
  const given = readOrderFile(JSON.stringify(file));
  if (given === undefined) throw bad("give an order's file, as the task market:list writes it");
  if (given.order.side !== SIDE.ask || given.order.token !== ZeroAddress) throw bad("only asks for coins are kept");
  const fields = Object.entries(given.order).map(([name, value]) => [name, `${value}`.toLowerCase()]);
  const order = { ...Object.fromEntries(fields), side: SIDE.ask } as IndexedOrder["order"];
  const signed = { hash: orderHash(given.order, venueOf(index)), order, signature: given.signature.toLowerCase() };
  const checkedAt = await index.store.lastChainEvent(order.maker);
  const refusal = await refusalOf(index, signed, signal);
  if (refusal !== undefined) throw bad(`the market would refuse it: ${refusal}`);
  await ordersBy(index, order.maker, signal);
  await index.store.write(async (store) => {
    const made = await store.factsUnder("made", `${order.maker}:`);
    if (made.size >= MOST_ORDERS.maker && !made.has(signed.hash))
      throw new HttpError(409, "TOO_MANY_ORDERS", `a maker has ${MOST_ORDERS.maker} orders here: cancel one`);
    await change(new Changes(), signed, { ...signed, checkedAt }).write(store);
  });
  return { hash: signed.hash };
}

/** Returns an item's cheapest orders that can be filled. */
export async function ordersFor(index: Index, item: string, signal: AbortSignal): Promise<IndexedOrder[]> {
  const text = `select body from index_facts where kind = 'order' and id > ? and id < ? order by id limit ${MOST_ORDERS.item}`;
  return current(index, await index.store.bodies<Stored>(text, [`${item}:`, `${item}:~`]), signal);
}

export async function ordersBy(index: Index, maker: string, signal: AbortSignal): Promise<IndexedOrder[]> {
  const ids = [...(await index.store.factsUnder("made", `${maker}:`)).values()];
  return current(index, [...(await index.store.facts("order", ids)).values()], signal);
}

/** Drops the orders that have ended. Beside time, only an event that names its maker ends one; so only then is the chain asked. */
async function current(index: Index, orders: readonly Stored[], signal: AbortSignal): Promise<IndexedOrder[]> {
  const now = (await index.store.fact("cursor", `${venueOf(index).chainId}`))?.time ?? 0;
  const [changes, open] = [new Changes(), [] as IndexedOrder[]];
  let isChanged = false;
  for (const { checkedAt, ...signed } of orders) {
    const last = await index.store.lastChainEvent(signed.order.maker);
    const isOpen =
      BigInt(signed.order.expiry) > now &&
      (last === checkedAt || (await refusalOf(index, signed, signal)) === undefined);
    if (isOpen) open.push(signed);
    if (isOpen && last === checkedAt) continue;
    isChanged = true;
    change(changes, signed, isOpen ? { ...signed, checkedAt: last } : undefined);
  }
  if (isChanged) await index.store.write((store) => changes.write(store));
  return open;
}

function change(changes: Changes, signed: IndexedOrder, stored: Stored | undefined): Changes {
  changes.set("order", idOf(signed), stored);
  changes.set("made", `${signed.order.maker}:${signed.hash}`, stored && idOf(signed));
  return changes;
}

/** Simulates a purchase without its payment, which the market checks last. Returns any other error's name. */
async function refusalOf(index: Index, { order, signature }: IndexedOrder, signal: AbortSignal) {
  const call = {
    from: TAKER,
    to: venueOf(index).market,
    data: MARKETPLACE.encodeFunctionData("fill", [order, signature, 1]),
  };
  const error = await index.home?.ask("eth_call", [call, "latest"], signal).catch((thrown: unknown) => thrown);
  if (!(error instanceof ContractRevert)) throw error;
  const name = MARKETPLACE.getError(error.data.slice(0, 10).padEnd(10, "0"))?.name;
  return name === "PaymentMismatch" ? undefined : (name ?? "its maker lacks the piece, or has not approved the market");
}

function venueOf({ home }: Index) {
  const market = known(home?.config.contracts.Marketplace?.address, "market");
  return { chainId: BigInt(home?.config.chainId ?? 0), market };
}
