import { ZeroAddress } from "ethers";
import { SWAP_PAIR } from "../../../protocol/abi/swapPair";
import { SWAP_RESERVES } from "../../../protocol/abi/swapReserves";
import { minAmountOut } from "../../../sdk/chain/swapRouter";
import type { Currency } from "../../currency";
import type { Session } from "../../session";
import { TaskError } from "../../taskError";
import { submit } from "../../transactions/submit";
import type { openRouter } from "./openRouter";

/** A pool counts as nearly empty if its liquidity is at most the deposit's divided by this number. */
const NEARLY_EMPTY = 1_000n;
/** The larger reserve is raised to at least this many units, so that rounding does not distort the price. */
const PRECISION = 1_000_000n;

/** One of the two amounts that the user wants to deposit. */
export interface Deposit {
  readonly currency: Currency;
  readonly amount: bigint;
}

/** One side of a pool. `token` is the ERC-20 token that the pool holds, which is the wrapped token for BNB. */
interface Side extends Deposit {
  readonly token: string;
  readonly balance: bigint;
  readonly reserve: bigint;
}

type Sides = readonly [Side, Side];

interface Pool extends Awaited<ReturnType<typeof openRouter>> {
  readonly session: Session;
  readonly address: string;
  readonly slippage: bigint;
}

/**
 * Moves a nearly empty pool to the price of a deposit. It does nothing if the pool does not exist, has no reserves, or
 * has real liquidity.
 *
 * Anyone can create a pool and give it tiny reserves. The router then rejects every deposit at another price, or every
 * deposit at all if one reserve is zero. The price is corrected mainly by buying the underpriced token, because tokens
 * that are sent to a pool go to whoever holds its shares. Only the rounding error is corrected by sending tokens.
 */
export async function setFirstPrice(exchange: Omit<Pool, "address">, token: Deposit, cos: Deposit): Promise<void> {
  const { currency } = token;
  const erc20 = currency.address === ZeroAddress ? await exchange.router.wrapped() : currency.address;
  const address = await exchange.router.poolOf(erc20);
  if (address === undefined) return;
  const pool = { ...exchange, address };
  const read = () =>
    Promise.all([sideOf(pool, token, erc20, cos.currency.address), sideOf(pool, cos, cos.currency.address, erc20)]);
  const sides = await read();
  if (!needsPrice(sides, pool.slippage)) return;
  pool.session.say(`The pool ${address} is nearly empty and has another price, which must be corrected first.`);
  await raiseReserves(pool, sides, [1n, 1n]);
  await buyUnderpriced(pool, await read());
  const traded = await read();
  await raiseReserves(pool, traded, reservesAtPrice(traded));
}

async function sideOf({ session, address }: Pool, deposit: Deposit, token: string, other: string): Promise<Side> {
  const call = (to: string, data: string) => session.provider.call({ to, data });
  const [reserves, balance] = await Promise.all([
    call(address, SWAP_PAIR.encodeFunctionData("getReserves", [])),
    call(token, SWAP_RESERVES.encodeFunctionData("balanceOf", [address])),
  ]);
  const [low, high] = SWAP_PAIR.decodeReturned("getReserves", reserves);
  return { ...deposit, token, balance: BigInt(balance), reserve: BigInt(token) < BigInt(other) ? low : high };
}

/** Returns true if the pool is nearly empty, and its reserves would make the router reject the deposit. */
function needsPrice([a, b]: Sides, slippage: bigint): boolean {
  if (a.reserve === 0n || b.reserve === 0n) return a.reserve !== b.reserve;
  const left = a.reserve * b.amount;
  const right = b.reserve * a.amount;
  const isAccepted = left >= minAmountOut(right, slippage) && right >= minAmountOut(left, slippage);
  return !isAccepted && a.reserve * b.reserve * NEARLY_EMPTY ** 2n <= a.amount * b.amount;
}

/**
 * Throws if one step would spend more than a thousandth of the deposit. Anyone can change the pool between two steps,
 * so this limit is what bounds the loss. The next run then starts from the changed pool.
 */
async function requireSmall(session: Session, { currency, amount }: Deposit, spent: bigint): Promise<void> {
  if (spent * NEARLY_EMPTY <= amount) return;
  await session.record.discard();
  throw new TaskError(
    `Correcting the pool's price would now cost ${currency.show(spent)}, which is more than a thousandth of your ` +
      "deposit. Someone has probably changed the pool in the meantime. Check its price, and run the task again.",
  );
}

/** Sends the pool what it lacks for the given reserves, and makes it record its balances as its reserves. */
async function raiseReserves({ session, address }: Pool, sides: Sides, wanted: readonly bigint[]): Promise<void> {
  let isStale = false;
  for (const [index, side] of sides.entries()) {
    const { currency, token, balance, reserve } = side;
    const missing = (wanted[index] as bigint) - balance;
    isStale ||= missing > 0n || balance !== reserve;
    if (missing <= 0n) continue;
    await requireSmall(session, side, missing);
    if (currency.address === ZeroAddress) {
      const data = SWAP_RESERVES.encodeFunctionData("deposit", []);
      await submit(session, `Wrap ${currency.show(missing)}`, { to: token, data, value: missing });
    }
    const data = SWAP_RESERVES.encodeFunctionData("transfer", [address, missing]);
    await submit(session, `Give ${currency.show(missing)} to the pool to set its price`, { to: token, data });
  }
  if (!isStale) return;
  await submit(session, "Update the pool's reserves", {
    to: address,
    data: SWAP_RESERVES.encodeFunctionData("sync", []),
  });
}

/** Swaps until the pool has about the deposit's price. The whole swap is cheaper than that price, before the fee. */
async function buyUnderpriced(pool: Pool, [a, b]: Sides): Promise<void> {
  const { session, router, allow, deadline, slippage } = pool;
  const [sold, bought] = a.reserve * b.amount < b.reserve * a.amount ? [a, b] : [b, a];
  const amountIn = sqrt((sold.reserve * bought.reserve * sold.amount) / bought.amount) - sold.reserve;
  if (amountIn <= 0n) return;
  await requireSmall(session, sold, amountIn);
  const quote = await router.quote(sold.currency.address, bought.currency.address, amountIn);
  if (quote === undefined || quote.amountOut === 0n) return;
  await allow(sold.currency, amountIn);
  const { address: to } = await session.signer();
  const limits = { minOut: minAmountOut(quote.amountOut, slippage), to, deadline: await deadline() };
  const what = `Swap ${sold.currency.show(amountIn)} for ${bought.currency.show(quote.amountOut)} to set the price`;
  await submit(session, what, router.swap(quote, limits));
}

/** Returns the smallest reserves that have the deposit's price and are not below the pool's balances. */
function reservesAtPrice([a, b]: Sides): readonly bigint[] {
  if (a.amount > b.amount) return reservesAtPrice([b, a]).toReversed();
  const minimum = divideUp(max(b.balance, PRECISION) * a.amount, b.amount);
  const smaller = max(a.balance, minimum);
  return [smaller, divideUp(smaller * b.amount, a.amount)];
}

const max = (a: bigint, b: bigint): bigint => (a > b ? a : b);
const divideUp = (a: bigint, b: bigint): bigint => (a + b - 1n) / b;

/** Returns the square root, rounded down. */
function sqrt(value: bigint): bigint {
  let root = value;
  for (let next = (value + 1n) / 2n; next < root; next = (next + value / next) / 2n) root = next;
  return root;
}
