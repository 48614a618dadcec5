import { TypedDataEncoder, getAddress, isHexString, type TypedDataDomain } from "ethers";

/** The values of `MarketOrder.side`. An ask sells an asset, and a bid buys one. */
export const SIDE = { ask: 0, bid: 1 } as const;

/** A marketplace order, in the form that its maker signs. */
export interface MarketOrder {
  /** `SIDE.ask` to sell the asset, or `SIDE.bid` to buy it. */
  readonly side: number;
  /** The address that signs the order. */
  readonly maker: string;
  /** The only address that can fill the order, or the zero address if anyone can. */
  readonly taker: string;
  /** The ID of the asset. */
  readonly id: bigint;
  /** The quantity to trade. The order can be filled in parts. */
  readonly amount: bigint;
  /** The address of the ERC-20 payment token, or the zero address for BNB. */
  readonly token: string;
  /** The price of one unit, in the payment token's smallest unit. */
  readonly unitPrice: bigint;
  /** The highest marketplace fee that the maker accepts, in basis points. */
  readonly maxFeeBps: bigint;
  /** The Unix time from which the order can no longer be filled. */
  readonly expiry: bigint;
  /** A random number that distinguishes orders with the same terms. */
  readonly salt: bigint;
  /** The maker's counter at the time of signing. Raising the counter cancels the order. */
  readonly counter: bigint;
}

/** The marketplace that an order is signed for. */
export interface MarketVenue {
  /** The ID of the marketplace's chain. */
  readonly chainId: bigint;
  /** The address of the `Marketplace` contract. */
  readonly market: string;
}

export const ORDER_TYPES = {
  Order: [
    { name: "side", type: "uint8" },
    { name: "maker", type: "address" },
    { name: "taker", type: "address" },
    { name: "id", type: "uint256" },
    { name: "amount", type: "uint256" },
    { name: "token", type: "address" },
    { name: "unitPrice", type: "uint256" },
    { name: "maxFeeBps", type: "uint256" },
    { name: "expiry", type: "uint256" },
    { name: "salt", type: "uint256" },
    { name: "counter", type: "uint256" },
  ],
};

export function marketDomain({ chainId, market }: MarketVenue): TypedDataDomain {
  return { name: "Marketplace", version: "1", chainId, verifyingContract: market };
}

/** EIP-712 digest that the maker signs; it also identifies the order. */
export function orderHash(order: MarketOrder, venue: MarketVenue): string {
  return TypedDataEncoder.hash(marketDomain(venue), ORDER_TYPES, order);
}

/** An order with everything that a taker needs to fill it. */
export interface SignedOrder {
  /** The marketplace on which the signature is valid. */
  readonly venue: MarketVenue;
  /** The terms that the maker signed. */
  readonly order: MarketOrder;
  /** The maker's EIP-712 signature, as a hex string. */
  readonly signature: string;
}

const FORMAT = "cos-order-1";
const NUMBERS = ["id", "amount", "unitPrice", "maxFeeBps", "expiry", "salt", "counter"] as const;
type NumberField = (typeof NUMBERS)[number];
const MAX_NUMBER = 2n ** 256n - 1n;

/** Converts an order as the indexer lists it, with decimal strings for its numbers. */
export function marketOrderOf(
  order: Omit<MarketOrder, NumberField> & Readonly<Record<NumberField, string>>,
): MarketOrder {
  const numbers = Object.fromEntries(NUMBERS.map((name) => [name, BigInt(order[name])]));
  return { ...order, ...(numbers as Record<NumberField, bigint>) };
}

/** Encodes a signed order as JSON, the format of order files. The same order always gives the same text. */
export function writeOrderFile({ venue, order, signature }: SignedOrder): string {
  const numbers = Object.fromEntries(NUMBERS.map((name) => [name, order[name].toString()]));
  const { side, maker, taker, token } = order;
  const file = {
    format: FORMAT,
    chainId: venue.chainId.toString(),
    market: venue.market,
    order: { side: side === SIDE.ask ? "ask" : "bid", maker, taker, token, ...numbers },
    signature,
  };
  return `${JSON.stringify(file, undefined, 2)}\n`;
}

/** Parses the text of an order file, without verifying the signature. Returns undefined if the text is malformed. */
export function readOrderFile(text: string): SignedOrder | undefined {
  try {
    const file = JSON.parse(text) as Readonly<Record<string, unknown>>;
    const fields = file.order as Readonly<Record<string, unknown>>;
    if (file.format !== FORMAT || (fields.side !== "ask" && fields.side !== "bid")) return undefined;
    const number = (name: NumberField): bigint => parseNumber(fields[name]);
    const { signature } = file;
    if (typeof signature !== "string" || !isHexString(signature)) return undefined;
    return {
      venue: { chainId: parseNumber(file.chainId), market: parseAddress(file.market) },
      order: {
        side: SIDE[fields.side],
        maker: parseAddress(fields.maker),
        taker: parseAddress(fields.taker),
        id: number("id"),
        amount: number("amount"),
        token: parseAddress(fields.token),
        unitPrice: number("unitPrice"),
        maxFeeBps: number("maxFeeBps"),
        expiry: number("expiry"),
        salt: number("salt"),
        counter: number("counter"),
      },
      signature,
    };
  } catch {
    return undefined;
  }
}

function parseNumber(value: unknown): bigint {
  if (typeof value !== "string" || !/^\d+$/.test(value) || BigInt(value) > MAX_NUMBER) {
    throw new RangeError("expected a uint256 as a decimal string");
  }
  return BigInt(value);
}

function parseAddress(value: unknown): string {
  if (typeof value !== "string") throw new RangeError("not an address");
  return getAddress(value);
}
