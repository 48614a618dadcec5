import { ZeroAddress } from "ethers";
import { GAME_ASSETS } from "../../../../protocol/abi/gameAssets";
import { QSC } from "../../../../protocol/abi/qsc";
import { listReaderOf } from "../../chain/batchedReads";
import { Contract, requireOnBoth, type Chain } from "../../chain/chain";
import { eventsOf, type Found } from "../../chain/events";
import { UserFacingError } from "../../ui/userFacingError";
import { itemUnit } from "../../chain/itemName";
import { gather } from "../../chain/position";
import type { Site, Token } from "../../chain/site";
import { balanceOf } from "../../chain/spend";
import { amountText, shortHex, type Unit } from "../../ui/text";
import { gasOf, requireFunds, transact, type Action, type ConnectedAccount } from "../../chain/transact";
import { t } from "../../ui/language";
import { remoteItemsOn } from "../../chain/webApps";

/**
 * Maximum number of indexer result pages to search for item transfers. A limit is needed because anyone can send an
 * account any number of items.
 */
const PAGES = 4;
/** Maximum number of items to read, starting with the newest. */
const MAX_ITEMS = 100;

/** An account's balance of the native token, an ERC-20 token or a game item, on one chain or on layer 2. */
export interface WalletAsset extends Unit {
  readonly key: string;
  /** Display name of the chain, or of layer 2, where the asset is held. */
  readonly place: string;
  readonly amount: bigint;
  /** The transferable part of `amount`, which excludes anything frozen, bound to the account or equipped. */
  readonly free: bigint;
  /** Set for a token on a chain, but not for an item or a game balance. */
  readonly token?: Token;
  /** True for the native token, which pays the gas for sending the other assets. */
  readonly paysGas?: boolean;
  /**
   * Sends an amount of the asset. Passing `all` sends the whole transferable balance, except for any amount needed to
   * pay for the transfer itself.
   */
  send(user: ConnectedAccount, to: string, amount: bigint | "all"): Promise<unknown>;
}

const paymentOf = (amount: bigint, unit: Unit, to: string, { name }: Chain): Omit<Action, "call"> => ({
  label: t("Send {amount} to {address}", { amount: amountText(amount, unit), address: shortHex(to) }),
  verb: t("send"),
  terms: { pays: { ...unit, amount }, to, when: t("Immediately, on {name}.", { name }) },
});

async function requireReceiver(site: Site, chain: Chain, to: string): Promise<void> {
  for (const origin of site.chains) {
    // An unavailable chain must not block payments on another chain.
    await requireOnBoth(origin, chain, to).catch((error: unknown) => {
      if (error instanceof UserFacingError) throw error;
    });
  }
}

/** Returns an account's native token, listed token and item balances on a chain. */
export async function assetsOn(site: Site, chain: Chain, account: string): Promise<Found<WalletAsset>> {
  const tokens = site.tokensOn(chain).map(async (token): Promise<WalletAsset> => {
    const { symbol, decimals, address, exchange } = token;
    const contract = new Contract(chain, address, QSC);
    const [amount, free = amount] = await Promise.all([
      balanceOf(token, account),
      exchange === address ? contract.read("spendable", [account]) : undefined,
    ]);
    const paysGas = address === ZeroAddress;
    const send: WalletAsset["send"] = async (user, to, wanted) => {
      await requireReceiver(site, chain, to);
      const payment = { chainId: chain.chainId, to, data: "0x" };
      let value = wanted === "all" ? free : wanted;
      if (paysGas && wanted === "all") {
        const [held, { fee }] = await Promise.all([
          balanceOf(token, account),
          gasOf(chain, { ...payment, value: 1n }, account),
        ]);
        // Reserve twice the fee, because the gas price may rise before signing.
        if (held > 2n * fee && held - 2n * fee < value) value = held - 2n * fee;
      }
      if (!paysGas) {
        await requireFunds({ token, amount: value, held: await balanceOf(token, account), verb: t("send") }, user.fund);
      }
      const call = paysGas ? { ...payment, value } : contract.call("transfer", [to, value]);
      return transact(user, { ...paymentOf(value, token, to, chain), call });
    };
    return {
      key: `${chain.chainId}-${address}`,
      place: chain.name,
      symbol,
      decimals,
      amount,
      free,
      token,
      paysGas,
      send,
    };
  });
  const [held, items] = await Promise.all([Promise.all(tokens), itemsOf(site, chain, account)]);
  return { rows: [...held, ...items.rows], isComplete: items.isComplete };
}

const isNumber = (text: string): boolean => /^\d+$/.test(text);

/** Returns the IDs of the items that an account has held on layer 1, as reported by the indexer. */
export async function itemIdsOf(site: Site, account: string): Promise<Found<string>> {
  const found = await Promise.all(
    (["TransferSingle", "TransferBatch"] as const).map((name) => eventsOf(site, account, name, PAGES)),
  );
  // The indexer omits long ID lists, and anyone can cause one with a large batch transfer.
  const named = found.flatMap(({ rows }) =>
    rows.flatMap(({ name, args }) => (name === "TransferBatch" ? args.ids : args.id)),
  );
  const ids = [...new Set(named.filter(isNumber))];
  return {
    rows: ids.slice(0, MAX_ITEMS),
    isComplete: ids.length <= MAX_ITEMS && named.every(isNumber) && found.every(({ isComplete }) => isComplete),
  };
}

export interface ItemBalance extends WalletAsset {
  readonly id: string;
}

/** Returns an account's items on a chain. */
export async function itemsOf(site: Site, chain: Chain, account: string): Promise<Found<ItemBalance>> {
  const isHome = chain === site.home;
  const remote = isHome ? undefined : remoteItemsOn(site.home);
  const address = isHome ? site.contracts.GameAssets : remote?.contractOn(chain);
  if (address === undefined) return { rows: [], isComplete: true };
  const assets = new Contract(chain, address, GAME_ASSETS);
  const { rows: ids, isComplete } = await (remote?.idsOf ?? itemIdsOf)(site, account);
  const read = (method: "balanceOf" | "transferableOf", id: string): Promise<bigint> =>
    assets.readWith(listReaderOf(chain), method, [account, BigInt(id)]);
  const rows = await gather(ids, async (id): Promise<readonly ItemBalance[]> => {
    const amount = await read("balanceOf", id);
    if (amount === 0n) return [];
    const free = isHome ? await read("transferableOf", id) : amount;
    const unit = await itemUnit(site, BigInt(id));
    const send: WalletAsset["send"] = async (user, to, wanted) => {
      await requireReceiver(site, chain, to);
      const quantity = wanted === "all" ? free : wanted;
      const call = assets.call("safeTransferFrom", [account, to, BigInt(id), quantity, "0x"]);
      return transact(user, { ...paymentOf(quantity, unit, to, chain), call });
    };
    return [{ ...unit, id, key: `item-${chain.chainId}-${id}`, place: chain.name, amount, free, send }];
  });
  return { rows, isComplete };
}
