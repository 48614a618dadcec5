import { ZeroAddress } from "ethers";
import { ROLLUP } from "../../protocol/abi/rollup";
import { KIND, equipmentId } from "../../protocol/game/assetId";
import { firstIdIn } from "../../protocol/game/versions";
import { ContractClient } from "../chain/contractClient";
import type { L2Account, OfferTerms } from "../layer2/l2Account";
import { Layer2 } from "../layer2/layer2";
import { ASSET } from "../layer2/rollupClient";
import { firstItems, type LeafNamed } from "../layer2/sequencerApi";
import { CommandError } from "./commandError";
import { defineQuests } from "./defineQuests";
import { GAME_FILE, type GameSource } from "./gameFile";
import { waitFor, type Studio } from "./studio";
import { announceWait } from "../announceWait";
import { parseAmount } from "../../protocol/input/amount";

/** The studio's royalty on resales, in basis points. */
const ROYALTY_BPS = 500;
const OFFER_SECONDS = 365 * 86_400;
/** An offer that is younger than this is not renewed, unless its terms differ. */
const RENEWAL_SECONDS = 86_400n;
const DEPOSIT_MS = 300_000;
/** Amount in wei to deposit in order to create the layer 2 account. */
const FIRST_DEPOSIT = 10n ** 9n;

type Item = GameSource["items"][number];

/**
 * Defines a game's items, mints their stock, deposits it to layer 2, offers it for sale and creates the quests, skipping
 * steps that are already done. The wallet must be the game's developer or operator. An item's supply cap is permanently
 * set to its stock plus its quest rewards. Items always belong to the game's first version.
 */
export async function stockShop(studio: Studio, versionId: number, { items, quests }: GameSource): Promise<void> {
  const { server, network, provider, wallet, say } = studio;
  if (items.length === 0 || items.some(({ number }, at) => number !== at + 1)) {
    throw new CommandError(
      `${GAME_FILE} must list at least one item, and the items must be numbered 1, 2, 3... in order.`,
    );
  }
  const uri = await studio.registry.read("metadataOf", [versionId]);
  const gameId = firstIdIn(uri) ?? versionId;
  const layer2 = await Layer2.connect(network.rollup, server.origin, provider, fetch);
  // An earlier run may have made a deposit or a listing that layer 2 does not show yet.
  await awaitQueue(studio, layer2, "layer 2 to process the latest deposits");
  const openAccount = () => layer2.deposit(wallet, ASSET.BNB, FIRST_DEPOSIT, AbortSignal.timeout(DEPOSIT_MS));
  const account =
    (await layer2.account(wallet)) ?? (await announceWait("the first deposit to layer 2", openAccount(), say));
  const marketOf = async (id: bigint) =>
    (await layer2.sequencer.marketsOf(id)).find(({ asset }) => asset === ASSET.BNB);
  for (const item of items) {
    const id = equipmentId(gameId, item.number);
    const held = await mint(studio, gameId, item, quests, uri.replace(/#.*/, ""));
    if (held > 0n) await depositStock(studio, layer2, account, id, held);
    if ((await marketOf(id)) === undefined) await layer2.contracts.listItem(wallet, id, ASSET.BNB);
  }
  await awaitQueue(studio, layer2, "the items to be deposited to layer 2");
  for (const { number, price } of items) {
    const id = equipmentId(gameId, number);
    const market = await waitFor("the item's market to open on layer 2", () => marketOf(id), say);
    const stock = await stockOf(account, id);
    const receive = await account.balance(ASSET.BNB);
    if (stock !== undefined) {
      const terms = {
        amount: stock.amount,
        price: parseAmount(price, { decimals: 18 }),
        until: await layer2.after(OFFER_SECONDS),
      };
      if (!isOffered(stock, market, terms)) await account.offerItem(stock, market, receive?.index ?? 0, terms);
    }
    const status = stock === undefined ? "sold out" : `${stock.amount} offered at ${price} each, for one year`;
    say(`item ${number}: ${status}`);
  }
  await defineQuests(studio, { id: versionId, firstId: gameId }, quests);
  say(`The shop is at ${server.origin}/market/${gameId}`);
}

/** Waits until the sequencer has processed every entry that is in the L1 queue now. */
async function awaitQueue({ network, provider, say }: Studio, { sequencer }: Layer2, what: string): Promise<void> {
  const { queueLength } = await new ContractClient(network.rollup, ROLLUP, provider).read("head", []);
  await waitFor(what, async () => (await sequencer.info()).pending.queue >= queueLength, say);
}

/** Returns true if the stock has a recent public offer with these terms. */
function isOffered({ offer }: LeafNamed<"Item">, market: LeafNamed<"Market">, terms: OfferTerms): boolean {
  if (offer?.market !== market.index || offer.feeBps !== market.feeBps || offer.buyer !== ZeroAddress) return false;
  return offer.amount === terms.amount && offer.price === terms.price && offer.until > terms.until - RENEWAL_SECONDS;
}

/** Deposits items to the studio's account, and approves the vault if necessary. */
async function depositStock(
  { assets, contracts, wallet }: Studio,
  layer2: Layer2,
  account: L2Account,
  item: bigint,
  amount: bigint,
): Promise<void> {
  await layer2.contracts.requireDeposit({ item, amount });
  if (!(await assets.read("isApprovedForAll", [wallet.address, contracts.RollupVault]))) {
    await assets.write(wallet, "setApprovalForAll", [contracts.RollupVault, true]);
  }
  await layer2.contracts.depositItems(wallet, item, amount, wallet.address, account.index);
}

/** Defines an item and mints its stock if necessary. Returns the wallet's balance of the item on layer 1. */
async function mint(
  { assets, wallet }: Studio,
  gameId: number,
  { number, stock }: Item,
  quests: GameSource["quests"],
  manifestUri: string,
): Promise<bigint> {
  const id = equipmentId(gameId, number);
  if (Number(await assets.read("itemCount", [gameId])) < number) {
    const terms = {
      cap: quests.reduce((sum, { item, claims }) => sum + (item === number ? claims : 0), stock),
      royaltyReceiver: wallet.address,
      royaltyBps: ROYALTY_BPS,
      uri: `${manifestUri}#/items/${number - 1}`,
    };
    await assets.write(wallet, "defineItem", [gameId, { kind: KIND.equipment, unique: false, bound: false, ...terms }]);
  }
  const { cap, minted } = await assets.read("itemOf", [id]);
  const missing = (cap < stock ? cap : BigInt(stock)) - minted;
  if (missing > 0n) await assets.write(wallet, "mint", [wallet.address, id, missing]);
  return await assets.read("balanceOf", [wallet.address, id]);
}

/** Finds the account's largest holding of an item. There can be several, because anyone can send it more. */
export async function stockOf(account: Pick<L2Account, "items">, id: bigint) {
  const { rows: items } = await firstItems((after) => account.items(after));
  return items.filter((item) => item.id === id && item.amount > 0n).sort((a, b) => Number(b.amount - a.amount))[0];
}
