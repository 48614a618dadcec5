import { GAME_ASSETS } from "../../../../protocol/abi/gameAssets";
import type { HostedGame } from "../../../../protocol/api/hostedGames";
import type { IndexedOrder } from "../../../../protocol/api/indexerApi";
import { chainSeconds } from "../../../../sdk/site/server";
import { apiOf } from "../../../../sdk/site/siteL2";
import { connectedAccount, requireAccount } from "../../account/connectedAccount";
import { SiteFrame, type AccountProps } from "../../account/AccountFrame";
import { useGame, useGames } from "../../chain/games";
import type { HeldItem } from "../../account/items";
import { useItems } from "../../account/useItems";
import { money, requireNetwork, server } from "../../chain/networkState";
import { MINUTE_MS, useApi, useCachedQuery } from "../../chain/queries";
import { t } from "../../ui/language";
import { Empty, Pending, Section, Skeleton } from "../../ui/parts";
import { isSameAddress } from "../../ui/text";
import { ActionForm } from "../../chain/useAction";
import { catalogueOf, type CatalogueItem } from "./catalogue";
import { MarketTabs } from "./MarketTabs";
import { cancel, fill, list, sells } from "./orders";
import { Sell } from "./Sell";
import { Inventory } from "./Inventory";
import { Tile } from "./Tile";
import { bringIn, buy, offer, offersOf, takeOut } from "./trade";

/**
 * Marketplace page with items for sale and the user's inventory. It covers all listed games, or a single game if `id`
 * is that game's path.
 */
export const MarketPage = ({ id }: { readonly id: string }) => (
  <SiteFrame title={t("Market")} {...(id !== "" && { back: `/play/${id}` })}>
    {id === "" && <MarketTabs />}
    {id === "" ? <Listed /> : <OneGame path={id} />}
  </SiteFrame>
);

function Listed() {
  const games = useGames();
  return games.value ? <Market games={games.value} /> : <Pending of={games} />;
}

function OneGame({ path }: { readonly path: string }) {
  const { value, failure } = useGame(path, true);
  if (value === undefined) return failure ? <Market games={[]} /> : <Skeleton />;
  return (
    <>
      {!value.isListed && <p class="note">{t("This site has not reviewed this game. Its items may be worthless.")}</p>}
      <Market games={[value]} />
    </>
  );
}

function Market({ games }: { readonly games: readonly HostedGame[] }) {
  const catalogue = games.flatMap(catalogueOf);
  const user = connectedAccount.value;
  if (catalogue.length === 0) return <Empty text={t("No items for sale yet.")} />;
  return (
    <>
      <Section title={t("Shop")}>
        <ul class="games">
          {catalogue.map((catalogueItem) => (
            <Tile key={`${catalogueItem.id}`} catalogueItem={catalogueItem}>
              <Cheapest catalogueItem={catalogueItem} />
            </Tile>
          ))}
        </ul>
      </Section>
      {user && (
        <Inventory
          owner={user.address.toLowerCase()}
          games={games}
          actions={(item, catalogueItem) => <Owned user={user} item={item} catalogueItem={catalogueItem} />}
        />
      )}
      {user && <OnLayer1 user={user} catalogue={catalogue} />}
    </>
  );
}

/** Shows buy buttons for an item's cheapest offer on layer 1 and on layer 2, with the cheaper of the two first. */
function Cheapest({ catalogueItem }: { readonly catalogueItem: CatalogueItem }) {
  const { id, name } = catalogueItem;
  const { value, failure } = useCachedQuery(
    `offers ${id}`,
    () => offersOf(apiOf(server), id, chainSeconds(requireNetwork())),
    { topics: ["indexer"], everyMs: () => MINUTE_MS },
  );
  const own = useItems().value?.map(({ index }) => index);
  const orders = useApi<IndexedOrder[]>(`/items/${id}/orders`).value;
  const offered = value?.find(({ index }) => !own?.includes(index));
  const signed = orders?.find(
    (each) => sells(each, catalogueItem) && !isSameAddress(connectedAccount.value?.address, each.order.maker),
  );
  const price = BigInt(signed?.order.unitPrice ?? 0);
  const chain = requireNetwork().onchain?.chains[0]?.name ?? "";
  if (value === undefined && signed === undefined) return failure ? <p>{t("Price unavailable")}</p> : <Skeleton />;
  if (offered === undefined && signed === undefined) return <p>{t("No listings")}</p>;
  const buttons = [
    offered && (
      <ActionForm
        key="layer 2"
        look="primary"
        label={t("Buy for {price}", { price: money(offered.offer.price) })}
        action={async () =>
          buy(await requireAccount(), offered, name).then(() => t("{name} added to your inventory", { name }))
        }
      />
    ),
    signed && (
      <ActionForm
        key="layer 1"
        label={t("Buy on {chain} for {price}", { chain, price: money(price) })}
        action={async () => fill(await requireAccount(), signed, name).then(() => t("{name} is yours", { name }))}
      />
    ),
  ];
  return <>{price < (offered?.offer.price ?? 0n) ? buttons.reverse() : buttons}</>;
}

function Owned({
  user,
  item,
  catalogueItem: { name },
}: AccountProps & { readonly item: HeldItem; readonly catalogueItem: CatalogueItem }) {
  const { amount = 0n, price = 0n, until = 0n } = item.offer ?? {};
  const out = () => takeOut(user, item, name).then(() => t("{what} is on its way", { what: name }));
  return amount > 0n && until > chainSeconds(requireNetwork()) ? (
    <ActionForm
      label={t("Cancel listing ({price})", { price: money(price) })}
      action={() => offer(user, item, 0n, name).then(() => t("Listing cancelled"))}
    />
  ) : (
    <>
      <Sell name={name} sell={(wanted) => offer(user, item, wanted, name)} />
      <ActionForm look="plain" label={t("Withdraw to {chain}", { chain: user.site.home.name })} action={out} />
    </>
  );
}

function OnLayer1({ user, catalogue }: AccountProps & { readonly catalogue: readonly CatalogueItem[] }) {
  const { site, address } = user;
  const read = () =>
    site
      .contract("GameAssets", GAME_ASSETS)
      .read("balanceOfBatch", [catalogue.map(() => address), catalogue.map(({ id }) => id)]);
  const amounts = useCachedQuery(`pieces ${address} ${catalogue.map(({ id }) => id)}`, read, {
    topics: [address],
  }).value;
  const orders = useApi<IndexedOrder[]>(`/addresses/${address.toLowerCase()}/orders`).value;
  const tiles = catalogue.flatMap((catalogueItem, at) => {
    const amount = amounts?.[at] ?? 0n;
    const action = () =>
      bringIn(user, catalogueItem.id, amount, catalogueItem.name).then(() =>
        t("{what} is on its way", { what: catalogueItem.name }),
      );
    const ends = (orders ?? [])
      .filter((each) => sells(each, catalogueItem))
      .map((each) => {
        const label = t("Cancel listing ({price})", { price: money(BigInt(each.order.unitPrice)) });
        return (
          <ActionForm
            key={each.hash}
            label={label}
            action={() => cancel(user, each, catalogueItem.name).then(() => t("Listing cancelled"))}
          />
        );
      });
    return amount === 0n && ends.length === 0
      ? []
      : [
          <Tile key={`${catalogueItem.id}`} catalogueItem={catalogueItem}>
            {amount > 0n && (
              <ActionForm label={t("Deposit {what}", { what: `${amount} × ${catalogueItem.name}` })} action={action} />
            )}
            {ends}
            {ends.length < amount && (
              <Sell name={catalogueItem.name} sell={(price) => list(user, catalogueItem, price)} />
            )}
          </Tile>,
        ];
  });
  return (
    tiles.length > 0 && (
      <Section title={t("On {name}", { name: site.home.name })}>
        <ul class="games">{tiles}</ul>
      </Section>
    )
  );
}
