import "../../market/market.css";
import type { ComponentChildren } from "preact";
import { useLocation } from "preact-iso/router";
import { GRID_RADIUS } from "../../../../../protocol/api/grid";
import type { Page } from "../../../../../protocol/api/indexerApi";
import type { IndexedParcel } from "../../../../../protocol/apps/world/worldApi";
import { ServerError } from "../../../../../sdk/site/server";
import { SiteFrame } from "../../../account/AccountFrame";
import { connectedAccount } from "../../../account/connectedAccount";
import { currentSite } from "../../../chain/currentSite";
import { askLists } from "../../../chain/events";
import { money } from "../../../chain/networkState";
import { useCachedQuery } from "../../../chain/queries";
import type { Site } from "../../../chain/site";
import { ActionForm } from "../../../chain/useAction";
import { t } from "../../../ui/language";
import { Pending, Section } from "../../../ui/parts";
import { amountText, isSameAddress } from "../../../ui/text";
import { MarketTabs } from "../../market/MarketTabs";
import { worldOf } from "../contracts";
import { around, distance, isClaimable, isPlaza, keyOf, readGrid, type Cell, type Grid } from "../land/grid";
import { asksOf, buyParcel, claim, parcelName } from "./parcel";
import { SpendableBalance } from "../../../account/spendable";

const PLAZA = { x: 0, y: 0 };
/** Number of unclaimed parcels that are offered. The town's map shows all of them. */
const MAX_UNCLAIMED = 8;
/** Number of claimed parcels per page that are searched for listings. */
const PAGE = 100;

/** Marketplace page that lists the parcels for sale, and the unclaimed parcels nearest to the plaza. */
export const LandPage = () => (
  <SiteFrame title={t("Market")}>
    <MarketTabs />
    {currentSite.value && <Parcels site={currentSite.value} />}
  </SiteFrame>
);

async function readLand(site: Site, before: string | undefined) {
  const [page, grid, price] = await Promise.all([
    askLists<Page<IndexedParcel>>(
      site,
      `/api/land?${new URLSearchParams({ limit: `${PAGE}`, ...(before && { before }) })}`,
    ),
    readGrid([site.server.origin], PLAZA, GRID_RADIUS),
    site.constant(worldOf(site), "LAND_PRICE"),
  ]);
  if (grid === undefined) throw new ServerError("FILES_UNAVAILABLE");
  const unclaimed = around(PLAZA, GRID_RADIUS)
    .filter((cell) => isClaimable(grid, cell))
    .sort((one, other) => distance(one, PLAZA) - distance(other, PLAZA))
    .slice(0, MAX_UNCLAIMED);
  const forSale = page.rows.filter(({ isForSale, isBlocked }) => isForSale && !isBlocked);
  return { grid, price, unclaimed, forSale, next: page.next };
}

function Parcels({ site }: { readonly site: Site }) {
  const {
    path,
    query: { before },
  } = useLocation();
  const topics = [site.contracts.World, site.contracts.Marketplace];
  const query = useCachedQuery(`land market ${before}`, () => readLand(site, before), { topics });
  if (query.value === undefined) return <Pending of={query} />;
  const { grid, price, unclaimed, forSale, next } = query.value;
  return (
    <>
      <Section title={t("For sale")}>
        {forSale.length === 0 ? (
          <p class="muted">{t("No listings")}</p>
        ) : (
          <ul class="games">
            {forSale.map((parcel) => (
              <Tile key={parcel.id} cell={parcel} grid={grid}>
                <Buy site={site} parcel={parcel} />
              </Tile>
            ))}
          </ul>
        )}
        {next && <a href={`${path}?before=${encodeURIComponent(next)}`}>{t("Search further from the plaza")}</a>}
      </Section>
      <Section title={t("Available to claim")}>
        <SpendableBalance token={site.cos} />
        {unclaimed.length === 0 && <p class="muted">{t("Walk to the edge of the town to find unclaimed land.")}</p>}
        <ul class="games">
          {unclaimed.map((cell) => (
            <Tile key={keyOf(cell)} cell={cell} grid={grid}>
              <ActionForm
                look="primary"
                label={t("Claim for {price}", { price: amountText(price, site.cos) })}
                action={() => claim(cell)}
              />
            </Tile>
          ))}
        </ul>
      </Section>
    </>
  );
}

function Buy({ site, parcel }: { readonly site: Site; readonly parcel: IndexedParcel }) {
  const [ask] = useCachedQuery(`asks ${parcel.id}`, () => asksOf(site, BigInt(parcel.id))).value ?? [];
  if (isSameAddress(connectedAccount.value?.address, parcel.holder ?? "")) return <p>{t("This is your listing.")}</p>;
  const label = ask ? t("Buy for {price}", { price: money(BigInt(ask.order.unitPrice)) }) : t("Buy this parcel");
  return <ActionForm look="primary" label={label} action={() => buyParcel(parcel)} />;
}

interface TileProps {
  readonly cell: Cell;
  readonly grid: Grid;
  readonly children: ComponentChildren;
}

/** Shows a parcel on a small map of its neighborhood. */
function Tile({ cell, grid, children }: TileProps) {
  const colorOf = (each: Cell): string => {
    if (distance(each, cell) === 0) return "#f7c548";
    return isPlaza(each) ? "#4db6cc" : grid.has(keyOf(each)) ? "#ecd9b6" : "#6aa04c";
  };
  return (
    <li>
      <div class="item-tile">
        <svg class="parcel-map" viewBox={`${cell.x - 3} ${cell.y - 2} 7 5`} aria-hidden="true">
          {around(cell, 3).map((each) => (
            <rect
              key={keyOf(each)}
              x={each.x + 0.07}
              y={each.y + 0.07}
              width=".86"
              height=".86"
              rx=".14"
              fill={colorOf(each)}
            />
          ))}
        </svg>
        <h3>{parcelName(cell)}</h3>
        <p>
          <a href={`/world?at=${keyOf(cell)}`}>
            <bdi>{grid.get(keyOf(cell))?.name ?? t("Visit")}</bdi>
          </a>
        </p>
        {children}
      </div>
    </li>
  );
}
