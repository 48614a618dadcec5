import { MaxUint256, ZeroAddress, randomBytes, toBigInt, type Signer, type TypedDataDomain } from "ethers";
import { ALLOWED_TOKENS } from "../../protocol/abi/allowedTokens";
import { COS_TOKEN } from "../../protocol/abi/cosToken";
import { GAME_ASSETS, type GameAssetsAbi } from "../../protocol/abi/gameAssets";
import { MARKETPLACE, type MarketplaceAbi } from "../../protocol/abi/marketplace";
import { ASSET_ERRORS } from "../../protocol/contractErrors/assets";
import { TOKEN_ERRORS } from "../../protocol/contractErrors/tokens";
import { readAssetId } from "../../protocol/game/assetId";
import { TOTAL_BPS } from "../../protocol/game/gameCall";
import {
  ORDER_TYPES,
  SIDE,
  marketDomain,
  orderHash,
  type MarketOrder,
  type MarketVenue,
  type SignedOrder,
} from "../../protocol/game/marketOrder";
import { BoundContract, type ChainReader, type ContractAddresses } from "../chain/boundContract";
import type { KnownErrors, PreparedCall } from "../chain/preparedCall";
import { SdkError } from "../errors";
import { typedSignature } from "../keys/typedSignature";
import { paymentIn, withContracts, type KnownContract } from "../receivers/receiverRule";
import { requireReceiver } from "../receivers/requireReceiver";

/** The terms that the maker of an order chooses. */
export interface OrderTerms {
  /** `ask` to sell the asset, or `bid` to buy it. */
  readonly side: "ask" | "bid";
  /** The address that signs the order. */
  readonly maker: string;
  /** The ID of the asset. */
  readonly id: bigint;
  /** The quantity to trade. The order can be filled in parts. */
  readonly amount: bigint;
  /** The price of one unit, in the payment token's smallest unit. */
  readonly unitPrice: bigint;
  /** The Unix time from which the order can no longer be filled. */
  readonly expiry: bigint;
  /** The address of the ERC-20 payment token. The default, the zero address, stands for BNB. */
  readonly token?: string;
  /** The only address that can fill the order. By default, anyone can. */
  readonly taker?: string;
}

/** The terms that a taker agrees to. They must come from the taker, because an order file can contain anything. */
export type AgreedTerms = Pick<OrderTerms, "side" | "id" | "unitPrice" | "token">;

/** How the price of an order is divided. All amounts are in the payment token's smallest unit. */
export interface SaleProceeds {
  /** The amount that the buyer pays. */
  readonly total: bigint;
  /** The highest marketplace fee that the order allows. */
  readonly fee: bigint;
  /** The royalty of the asset's creator. */
  readonly royalty: bigint;
  /** The amount that is left for the seller. */
  readonly proceeds: bigint;
}

/**
 * The status of an order. An `open` order can still fail to fill, for example if its maker no longer owns the asset.
 * An order is `cancelled` after either `cancel` or `cancelAll`.
 */
export type OrderStatus = "open" | "filled" | "cancelled" | "expired";

const MARKET_ERRORS: KnownErrors = {
  abis: [MARKETPLACE, GAME_ASSETS, COS_TOKEN],
  catalogue: { ...ASSET_ERRORS, ...TOKEN_ERRORS },
};
/** The filled quantity that the contract stores for a cancelled order. */
const CANCELLED = MaxUint256;
const SALT_BYTES = 32;

const localTime = (): bigint => BigInt(Math.floor(Date.now() / 1_000));

const invalid = (field: keyof OrderTerms, message: string): SdkError =>
  new SdkError("INVALID_ORDER", { context: { field, message } });

function requireAgreed(order: MarketOrder, { side, id, unitPrice, token = ZeroAddress }: AgreedTerms): void {
  const matches = [
    ["side", order.side === SIDE[side]],
    ["id", order.id === id],
    ["unitPrice", order.unitPrice === unitPrice],
    ["token", order.token.toLowerCase() === token.toLowerCase()],
  ] as const;
  for (const [field, isEqual] of matches) {
    if (!isEqual) throw invalid(field, `The order's ${field} differs from the agreed terms.`);
  }
}

/**
 * A client for the marketplace on layer 1, where game assets are traded through signed orders. A maker signs an order
 * off chain, which costs no gas, and passes it to a taker, who fills it in a transaction. To trade on layer 2, use
 * `L2Account.offerItem` and `L2Account.buyItem` instead.
 *
 * Reads throw `CHAIN_REVERTED` if a contract reverts, and pass on any other error of the provider.
 *
 * @example
 * ```ts
 * const market = new MarketClient(provider, deployment);
 * const order = await market.createOrder({ side: "ask", maker, id, amount: 1n, unitPrice, expiry });
 * const funding = await market.fund(order);
 * if (funding !== undefined) await sendCall(seller, funding);
 * await sendCall(buyer, await market.fill(await market.sign(seller, order), 1n, { side: "ask", id, unitPrice }));
 * ```
 */
export class MarketClient {
  /** The chain ID and the address of the marketplace. Signatures are valid only there. */
  readonly venue: MarketVenue;
  private readonly market: BoundContract<MarketplaceAbi>;
  private readonly assets: BoundContract<GameAssetsAbi>;
  private readonly contracts: readonly KnownContract[];

  /**
   * Creates a client without making any request.
   *
   * @param reader An ethers provider or connected signer.
   * @param deployment The home chain's `DeploymentFile`, which must have `Marketplace` and `GameAssets`.
   */
  constructor(
    private readonly reader: ChainReader,
    deployment: ContractAddresses & { readonly chainId: bigint },
  ) {
    this.market = new BoundContract(deployment.contract("Marketplace").address, MARKETPLACE, reader, MARKET_ERRORS);
    this.assets = new BoundContract(deployment.contract("GameAssets").address, GAME_ASSETS, reader, MARKET_ERRORS);
    this.venue = { chainId: deployment.chainId, market: this.market.address };
    const own = { Marketplace: this.market.address, GameAssets: this.assets.address };
    this.contracts = withContracts(own, deployment.known);
  }

  /**
   * Validates an order's terms, and completes them with the current marketplace fee, the maker's counter and a random
   * salt. The order is not signed yet.
   *
   * @param now The current time in Unix seconds. Defaults to this computer's clock.
   * @throws `INVALID_ORDER` if nobody could fill the order, with the name of the term in `context.field`, or
   *   `CHAIN_REVERTED` with `UnknownAsset` if the asset does not exist.
   */
  async createOrder(terms: OrderTerms, now = localTime()): Promise<MarketOrder> {
    const { side, maker, id, amount, unitPrice, expiry, token = ZeroAddress, taker = ZeroAddress } = terms;
    if (amount <= 0n) throw invalid("amount", "The quantity must be at least 1.");
    if (unitPrice <= 0n) {
      throw invalid("unitPrice", "The price must be above zero. To give an asset away, transfer it instead.");
    }
    if (expiry <= now) throw invalid("expiry", "The expiry must be in the future.");
    if (BigInt(taker) === BigInt(maker)) {
      throw invalid("taker", "The taker cannot be the account that signs the order. Choose another account, or none.");
    }
    const [maxFeeBps, counter] = await Promise.all([
      this.market.read("feeBps", []),
      this.market.read("counterOf", [maker]),
      this.assets.read("itemOf", [id]),
    ]);
    const salt = toBigInt(randomBytes(SALT_BYTES));
    const order = { side: SIDE[side], maker, taker, id, amount, token, unitPrice, maxFeeBps, expiry, salt, counter };
    await this.requireFillable(order);
    return order;
  }

  /** Returns how the price is divided if the whole order is filled. */
  async proceeds({ id, amount, unitPrice, maxFeeBps }: MarketOrder): Promise<SaleProceeds> {
    const total = unitPrice * amount;
    const [, royalty] = await this.assets.read("royaltyInfo", [id, total]);
    const fee = (total * maxFeeBps) / BigInt(TOTAL_BPS);
    return { total, fee, royalty, proceeds: total - fee - royalty };
  }

  /**
   * Prepares the call that the maker must send before an order can be filled. A sell order needs an approval for the
   * maker's assets, a bid in BNB needs a deposit in the marketplace, and any other bid needs an allowance. All of a
   * maker's bids share that deposit or allowance, and this call makes it cover only the given order.
   *
   * @returns Undefined if the order is already funded.
   */
  async fund({ side, maker, token, amount, unitPrice }: MarketOrder): Promise<PreparedCall | undefined> {
    if (side === SIDE.ask) return this.approveAssets(maker);
    const total = unitPrice * amount;
    if (token === ZeroAddress) {
      const deposited = await this.balance(maker);
      return deposited >= total ? undefined : this.market.prepare("deposit", [], { value: total - deposited });
    }
    const erc20 = new BoundContract(token, COS_TOKEN, this.reader, MARKET_ERRORS);
    const allowance = await erc20.read("allowance", [maker, this.venue.market]);
    return allowance >= total ? undefined : erc20.prepare("approve", [this.venue.market, total]);
  }

  /**
   * Prepares a call that approves the marketplace to transfer all of an account's assets, for current and future orders.
   *
   * @returns Undefined if the marketplace is already approved.
   */
  async approveAssets(owner: string): Promise<PreparedCall | undefined> {
    if (await this.assets.read("isApprovedForAll", [owner, this.venue.market])) return undefined;
    return this.assets.prepare("setApprovalForAll", [this.venue.market, true]);
  }

  /** Returns the EIP-712 data that the maker signs. Use it with a wallet that is not an ethers signer. */
  typedData(order: MarketOrder): { domain: TypedDataDomain; types: typeof ORDER_TYPES; message: MarketOrder } {
    return { domain: marketDomain(this.venue), types: ORDER_TYPES, message: order };
  }

  /**
   * Signs an order. Anyone who sees the result can fill it, unless the order has a taker. It stays valid until it is
   * filled, expires or is cancelled on chain, even if you delete your copy.
   *
   * @param signer The order's maker.
   */
  async sign(signer: Pick<Signer, "signTypedData">, order: MarketOrder): Promise<SignedOrder> {
    const { domain, types, message } = this.typedData(order);
    return { venue: this.venue, order, signature: await typedSignature(signer, domain, types, message) };
  }

  /**
   * Returns the quantity of an order that has been neither filled nor cancelled with `cancel`. It ignores the expiry and
   * `cancelAll`, which `status` takes into account.
   */
  async remaining(order: MarketOrder): Promise<bigint> {
    const filled = await this.filled(order);
    return filled >= order.amount ? 0n : order.amount - filled;
  }

  /**
   * Returns the status of an order.
   *
   * @param now The current time in Unix seconds. Defaults to this computer's clock.
   */
  async status(order: MarketOrder, now = localTime()): Promise<OrderStatus> {
    const [filled, counter] = await Promise.all([this.filled(order), this.market.read("counterOf", [order.maker])]);
    if (filled === CANCELLED) return "cancelled";
    if (filled >= order.amount) return "filled";
    if (counter !== order.counter) return "cancelled";
    return now >= order.expiry ? "expired" : "open";
  }

  /**
   * Prepares a call that buys from a sell order, or sells to a bid. The call includes the BNB or the approval that the
   * taker must provide. The marketplace holds a seller's BNB proceeds until the seller calls `withdraw`.
   *
   * @param amount The quantity to fill, from 1 to what `remaining` returns.
   * @param agreed The order's side, asset, price and payment token, as the taker expects them.
   * @throws `INVALID_ORDER` if the order differs from `agreed`. The term is in `context.field`.
   * @throws `CHAIN_REVERTED` with `FillsNothing`, `OrderIsCancelled` or `OrderExhausted` if that quantity is not
   *   available. The contract checks the signature, the expiry and the taker when the call is sent.
   */
  async fill(
    { order, signature }: Omit<SignedOrder, "venue">,
    amount: bigint,
    agreed: AgreedTerms,
  ): Promise<PreparedCall> {
    requireAgreed(order, agreed);
    const hash = orderHash(order, this.venue);
    const filled = await this.filled(order);
    if (amount <= 0n) throw this.market.revert("FillsNothing", [hash]);
    if (filled === CANCELLED) throw this.market.revert("OrderIsCancelled", [hash]);
    if (filled + amount > order.amount) throw this.market.revert("OrderExhausted", [amount, order.amount - filled]);
    return this.market.prepare("fill", [order, signature, amount], this.takerPayment(order, amount));
  }

  /** Prepares a call that cancels what remains of some orders. It reverts with `NotTheMaker` unless their maker sends it. */
  cancel(...orders: readonly MarketOrder[]): PreparedCall {
    return this.market.prepare("cancel", [orders]);
  }

  /** Prepares a call that cancels every order that its sender has signed so far. */
  cancelAll(): PreparedCall {
    return this.market.prepare("raiseCounter", []);
  }

  /**
   * Returns what the marketplace holds for an account: its royalties, its BNB proceeds, and its deposits for bids.
   *
   * @param token The address of an ERC-20 token. The default, the zero address, stands for BNB.
   */
  balance(account: string, token: string = ZeroAddress): Promise<bigint> {
    return this.market.read("owed", [account, token]);
  }

  /**
   * Prepares a call that pays out the sender's whole `balance`. It reverts with `NothingOwed` if that is zero.
   *
   * @param to The address that receives the payment.
   * @param token The address of an ERC-20 token. The default, the zero address, stands for BNB.
   * @throws `NOT_A_RECEIVER` if `to` would lose the payment.
   */
  withdraw(to: string, token: string = ZeroAddress): PreparedCall {
    requireReceiver(to, { contracts: withContracts({ token }, this.contracts), payment: paymentIn(token) });
    return this.market.prepare("withdraw", [token, to]);
  }

  private filled(order: MarketOrder): Promise<bigint> {
    return this.market.read("filled", [orderHash(order, this.venue)]);
  }

  private takerPayment(order: MarketOrder, amount: bigint): Partial<Pick<PreparedCall, "value" | "approval">> {
    const spender = this.venue.market;
    const total = order.unitPrice * amount;
    if (order.side === SIDE.bid) return { approval: { kind: "erc1155", token: this.assets.address, spender } };
    if (order.token === ZeroAddress) return { value: total };
    return { approval: { kind: "erc20", token: order.token, spender, amount: total } };
  }

  private async requireFillable({ side, maker, id, amount, token }: MarketOrder): Promise<void> {
    if (token !== ZeroAddress) {
      const address = await this.market.read("SPLITTER", []);
      const splitter = new BoundContract(address, ALLOWED_TOKENS, this.reader, MARKET_ERRORS);
      if (!(await splitter.read("isTokenAllowed", [token]))) {
        throw invalid("token", "The market accepts only BNB, COS and tokens that the revenue splitter allows.");
      }
    }
    if (side === SIDE.bid) {
      if (readAssetId(id)?.bound === true) {
        throw invalid("id", "The asset is not transferable, so nobody could sell it to you.");
      }
      return;
    }
    const transferable = await this.assets.read("transferableOf", [maker, id]);
    if (transferable < amount) {
      throw invalid("amount", `${maker} can transfer only ${transferable} of asset ${id} right now.`);
    }
  }
}
