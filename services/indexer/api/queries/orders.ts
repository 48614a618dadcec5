import { ZeroAddress, recoverAddress, toBeHex } from "ethers";
import type { ErrorName, EventName } from "../../../../protocol/contractAbi";
import { MARKETPLACE, type MarketplaceAbi } from "../../../../protocol/abi/marketplace";
import type { IndexedOrder } from "../../../../protocol/api/indexerApi";
import { SIDE, orderHash, readOrderFile, marketOrderOf } from "../../../../protocol/game/marketOrder";
import { ContractRevert } from "../../../../runtime/errors";
import { HttpError } from "../../../../runtime/http/httpError";
import { Changes } from "../../changes";
import type { Entities } from "../../entities";
import { chainTime, known, type Indexer } from "../../route";

/** Maximum number of orders that are stored per maker, and that are returned per item. */
export const MAX_ORDERS = { maker: 20, item: 10 } as const;
/** Maximum number of pages of an item's orders that one request scans for fillable orders. */
const MAX_PAGES = 5;
/**
 * Minimum remaining lifetime of a new order. An order that expires sooner would be displayed, but could not be bought
 * in time.
 */
const MIN_SECONDS = 300;
/** Marketplace errors that mean an order can never be filled again. */
const ENDS: ReadonlySet<string> = new Set<ErrorName<MarketplaceAbi>>([
  "OrderExpired",
  "OrderIsCancelled",
  "OrderExhausted",
  "CounterMismatch",
]);
/** The buyer in simulated purchases. This address has no code, and nobody has its private key. */
const TAKER = "0x000000000000000000000000000000000000dead";

type Stored = Entities["order"];

const idOf = ({ order, hash }: IndexedOrder): string => `${order.id}:${toBeHex(order.unitPrice, 16)}:${hash}`;

/**
 * Validates a signed sell order and stores it if it can be filled now.
 * @throws BAD_ORDER if the order is malformed, unsupported or cannot be filled.
 * @throws TOO_MANY_ORDERS if the maker has reached the limit.
 */
export async function addOrder(
  indexer: Indexer,
  file: unknown,
  signal: AbortSignal,
): Promise<{ readonly hash: string }> {
  const bad = (why: string): HttpError => new HttpError(400, "BAD_ORDER", why);
  const given = readOrderFile(JSON.stringify(file));
  if (given === undefined) throw bad("expected an order file, as written by the market:list task");
  if (given.order.side !== SIDE.ask || given.order.token !== ZeroAddress) {
    throw bad("only sell orders priced in the native token are accepted");
  }
  if (given.order.taker !== ZeroAddress) throw bad("only orders that anyone can fill are accepted");
  if (given.order.expiry < (await chainTime(indexer)) + MIN_SECONDS) throw bad("the order expires too soon");
  const fields = Object.entries(given.order).map(([name, value]) => [name, `${value}`.toLowerCase()]);
  const order = { ...Object.fromEntries(fields), side: SIDE.ask } as IndexedOrder["order"];
  const signed = { hash: orderHash(given.order, venueOf(indexer)), order, signature: given.signature.toLowerCase() };
  if (!isSignedByKey(signed)) throw bad("the order is not signed by its maker's key");
  const checkedAt = await lastChange(indexer, order.maker);
  const rejection = await rejectionOf(indexer, signed, signal);
  if (rejection !== undefined) throw bad(`the marketplace would reject the order: ${rejection}`);
  await ordersBy(indexer, order.maker, signal);
  await indexer.store.write(async (store) => {
    const made = await store.entitiesUnder("made", `${order.maker}:`);
    if (made.size >= MAX_ORDERS.maker && !made.has(signed.hash)) {
      throw new HttpError(
        409,
        "TOO_MANY_ORDERS",
        `This maker has reached the limit of ${MAX_ORDERS.maker} orders. Cancel one first.`,
      );
    }
    await change(new Changes(), signed, { ...signed, checkedAt }).write(store);
  });
  return { hash: signed.hash };
}

/** Returns an item's cheapest orders that can be filled. */
export async function ordersFor(indexer: Indexer, item: string, signal: AbortSignal): Promise<IndexedOrder[]> {
  const text = `select body from indexer_entities where kind = 'order' and id > ? and id < ? order by id limit ${MAX_ORDERS.item}`;
  const open: IndexedOrder[] = [];
  for (let pages = 0, after = `${item}:`; pages < MAX_PAGES && open.length < MAX_ORDERS.item; pages++) {
    const page = await indexer.store.bodies<Stored>(text, [after, `${item}:~`]);
    open.push(...(await current(indexer, page, signal)).filter(({ isSuspended }) => !isSuspended).map(shown));
    if (page.length < MAX_ORDERS.item) break;
    after = idOf(page.at(-1) as Stored);
  }
  return open.slice(0, MAX_ORDERS.item);
}

export async function ordersBy(indexer: Indexer, maker: string, signal: AbortSignal): Promise<IndexedOrder[]> {
  const ids = [...(await indexer.store.entitiesUnder("made", `${maker}:`)).values()];
  return (await current(indexer, [...(await indexer.store.entities("order", ids)).values()], signal)).map(shown);
}

/**
 * Revalidates orders, deletes those that can never be filled again, and returns the rest. An order that only reverts
 * for now is suspended instead of deleted, because its maker must still be able to cancel it. An order is simulated
 * again only if `lastChange` reports a new event.
 */
async function current(indexer: Indexer, orders: readonly Stored[], signal: AbortSignal): Promise<Stored[]> {
  const now = await chainTime(indexer);
  const changes = new Changes();
  const kept = [] as Stored[];
  let isChanged = false;
  for (const stored of orders) {
    const checkedAt = await lastChange(indexer, stored.order.maker);
    const isExpired = BigInt(stored.order.expiry) <= now;
    if (!isExpired && checkedAt === stored.checkedAt) {
      kept.push(stored);
      continue;
    }
    const rejection = isExpired ? undefined : await rejectionOf(indexer, stored, signal);
    const next =
      isExpired || ENDS.has(rejection ?? "")
        ? undefined
        : { ...stored, checkedAt, isSuspended: rejection !== undefined };
    if (next !== undefined) kept.push(next);
    isChanged = true;
    change(changes, stored, next);
  }
  if (isChanged) await indexer.store.write((store) => changes.write(store));
  return kept;
}

const shown = ({ hash, order, signature }: Stored): IndexedOrder => ({ hash, order, signature });

/**
 * Returns the key of the latest event that could have invalidated a maker's orders, which is either an event that
 * involves the maker or a fee change.
 */
async function lastChange({ store }: Indexer, maker: string): Promise<string> {
  const text = `select key from indexer_events where name = '${"FeeSet" satisfies EventName<MarketplaceAbi>}' order by key desc limit 1`;
  const [fee] = await store.query<{ key: string }>(text);
  const named = await store.lastChainEvent(maker);
  return fee !== undefined && fee.key > named ? fee.key : named;
}

/**
 * Returns true if the maker's own key signed the order. Contract signatures (ERC-1271) are not accepted, because they
 * can be valid only in a simulation, or become invalid without an event.
 */
function isSignedByKey({ hash, order, signature }: IndexedOrder): boolean {
  try {
    return signature.length === 132 && recoverAddress(hash, signature).toLowerCase() === order.maker;
  } catch {
    return false;
  }
}

function change(changes: Changes, signed: IndexedOrder, stored: Stored | undefined): Changes {
  // The "-" prefix moves a suspended order out of the ID range that is queried for its item.
  const id = `${stored?.isSuspended ? "-" : ""}${idOf(signed)}`;
  for (const each of [idOf(signed), `-${idOf(signed)}`]) changes.set("order", each, each === id ? stored : undefined);
  changes.set("made", `${signed.order.maker}:${signed.hash}`, stored && id);
  return changes;
}

/**
 * Simulates a purchase without sending the payment. The marketplace checks the payment last, so `PaymentMismatch` means
 * that the order can be filled, and the result is undefined. For any other revert, it returns the error's name.
 */
async function rejectionOf(indexer: Indexer, { order, signature }: IndexedOrder, signal: AbortSignal) {
  const call = {
    from: TAKER,
    to: venueOf(indexer).market,
    data: MARKETPLACE.encodeFunctionData("fill", [marketOrderOf(order), signature, 1]),
  };
  const error = await indexer.home?.ask("eth_call", [call, "latest"], signal).catch((thrown: unknown) => thrown);
  if (!(error instanceof ContractRevert)) throw error;
  const name = MARKETPLACE.errorName(error.data);
  return name === "PaymentMismatch"
    ? undefined
    : (name ?? "the maker does not own the item or has not approved the marketplace");
}

function venueOf({ home }: Indexer) {
  const market = known(home?.config.contracts.Marketplace?.address, "market");
  return { chainId: BigInt(home?.config.chainId ?? 0), market };
}
