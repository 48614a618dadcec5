import { askLists } from "../../../chain/events";
import "../../market/market.css";
import "../world.css";
import { useSignal } from "@preact/signals";
import { useLocation } from "preact-iso/router";
import type { Page } from "../../../../../protocol/api/indexerApi";
import type { IndexedCreation } from "../../../../../protocol/apps/world/worldApi";
import { fetchFile } from "../../../../../sdk/files/fetchFile";
import { connectedAccount, requireAccount } from "../../../account/connectedAccount";
import { SiteFrame } from "../../../account/AccountFrame";
import { currentSite } from "../../../chain/currentSite";
import type { Site } from "../../../chain/site";
import { transact, type ConnectedAccount } from "../../../chain/transact";
import { useCachedQuery } from "../../../chain/queries";
import { DecimalField } from "../../../ui/fields";
import { Icon } from "../../../ui/Icon";
import { t } from "../../../ui/language";
import { Age, Empty, Section, Skeleton } from "../../../ui/parts";
import { showSheet } from "../../../ui/Sheet";
import { amountText, isSameAddress, exactText } from "../../../ui/text";
import { readAmount } from "../../../ui/typedAmount";
import { ActionForm } from "../../../chain/useAction";
import { MarketTabs } from "../../market/MarketTabs";
import { buyCreation, worldOf } from "../contracts";
import { sidesOf } from "../models/glb";
import { UNPLACED, WEARABLE, readModels } from "../models/readModels";
import { useOwnCreations, withMetadata, type ListedCreation } from "./creations";
import { playerName } from "../../../account/knownNames";
import { SpendableBalance } from "../../../account/spendable";

export const KINDS = { model: t("Model"), wearable: t("Wearable"), ticket: t("Ticket") };

/** Page that lists the creations for sale, and those that the connected account has published or holds. */
export const CreationsPage = () => (
  <SiteFrame title={t("Creations")} back="/world">
    <p>
      {t(
        "Models to build with, wearables, and tickets that unlock content. Anyone can publish a creation, and they are not reviewed.",
      )}
    </p>
    <p>
      <a class="button primary" href="/world/publish">
        {t("Publish a creation")}
      </a>
    </p>
    {currentSite.value && <Lists site={currentSite.value} />}
  </SiteFrame>
);

/** Marketplace page that lists the creations that an avatar can wear. */
export const WearablesPage = () => (
  <SiteFrame title={t("Market")}>
    <MarketTabs />
    <p class="muted">{t("Wear these in the town. Anyone can publish a wearable, and they are not reviewed.")}</p>
    {currentSite.value && <Lists site={currentSite.value} kind="wearable" />}
    <p class="row">
      <a href="/world/creations">{t("All creations")}</a>
      <a href="/world/publish">{t("Publish a creation")}</a>
    </p>
  </SiteFrame>
);

/** Lists the account's creations and those for sale. If `kind` is given, it shows only creations of that kind. */
function Lists({ site, kind }: { readonly site: Site; readonly kind?: keyof typeof KINDS }) {
  const isShown = ({ creation }: ListedCreation): boolean => creation.kind === (kind ?? creation.kind);
  const {
    query: { before },
    path,
  } = useLocation();
  const own = useOwnCreations().filter(isShown);
  const read = async () => {
    const { rows, next } = await askLists<Page<IndexedCreation>>(
      site,
      `/api/creations${before ? `?before=${encodeURIComponent(before)}` : ""}`,
    );
    return {
      next,
      rows: await withMetadata(
        site,
        rows.filter(({ price }) => price !== "0"),
      ),
    };
  };
  const query = useCachedQuery(`works ${before}`, read, { topics: [site.contracts.World] });
  const rows = query.value?.rows.filter(isShown);
  const next = query.value?.next;
  return (
    <>
      {own.length > 0 && (
        <Section title={t("Your creations")}>
          <ul class="games">
            {own.map((each) => (
              <Tile key={each.id} site={site} listed={each} isOwn />
            ))}
          </ul>
        </Section>
      )}
      <Section title={t("For sale")}>
        <SpendableBalance token={site.cos} />
        <Age of={query} />
        {rows === undefined ? (
          <Skeleton />
        ) : rows.length === 0 ? (
          <Empty text={t("Nothing here yet.")} />
        ) : (
          <ul class="games">
            {rows.map((each) => (
              <Tile key={each.id} site={site} listed={each} />
            ))}
          </ul>
        )}
        {next && <a href={`${path}?before=${encodeURIComponent(next)}`}>{t("Older")}</a>}
      </Section>
    </>
  );
}

function Tile({
  site,
  listed,
  isOwn = false,
}: {
  readonly site: Site;
  readonly listed: ListedCreation;
  readonly isOwn?: boolean;
}) {
  const { id, creator, price, cap, sold, bound, creation } = listed;
  const { name, model } = creation;
  const left = BigInt(cap) - BigInt(sold);
  const buy = async (): Promise<string> => {
    const pay = (user: ConnectedAccount) => buyCreation(user, BigInt(id), name, BigInt(price));
    // Pay for a locked creation only after its key server responds, and for any other only after its file has
    // downloaded.
    if (model) await (await import("./tokenGate")).modelOf(undefined, model, pay);
    if (!model?.lock) await pay(await requireAccount());
    return t("{name} is yours", { name });
  };
  const facts = [
    KINDS[creation.kind],
    t("by {maker}", { maker: playerName(creator) }),
    t("{left} left", { left }),
    bound && t("non-transferable"),
  ];
  return (
    <li>
      <div class="item-tile">
        <Picture site={site} listed={listed} />
        <h3>
          <bdi>{name}</bdi>
        </h3>
        <p>
          <bdi>{creation.description}</bdi>
        </p>
        <p>{facts.filter(Boolean).join(" · ")}</p>
        {!isOwn && model === undefined && (
          <p>
            {t("Buy this ticket for {price} at the parcel that it unlocks.", {
              price: amountText(BigInt(price), site.cos),
            })}
          </p>
        )}
        {!isOwn && model && left > 0n && (
          <ActionForm
            look="primary"
            label={t("Buy for {price}", { price: amountText(BigInt(price), site.cos) })}
            action={buy}
          />
        )}
        {isOwn && isSameAddress(connectedAccount.value?.address, creator) && <Price site={site} listed={listed} />}
        {!isOwn && (
          <p>
            <a href={`/complaints?subject=${id}`}>{t("File a complaint")}</a>
          </p>
        )}
      </div>
    </li>
  );
}

/**
 * Shows a creation's picture. If it has none, a preview is rendered from its model, provided that the model is small
 * and not locked.
 */
function Picture({
  site,
  listed: {
    id,
    creation: { picture, model },
  },
}: {
  readonly site: Site;
  readonly listed: ListedCreation;
}) {
  const draw = async (): Promise<string | undefined> => {
    if (picture) {
      const { buffer, byteOffset, length } = await fetchFile({ origins: [site.server.origin] }, picture);
      const isSmall = sidesOf(new DataView(buffer, byteOffset, length))?.every((side) => side <= UNPLACED.imageSide);
      return isSmall ? `/files/${picture.cid}` : undefined;
    }
    if (model === undefined || model.lock) return undefined;
    if (model.size > WEARABLE.BYTES) return undefined;
    const bytes = await fetchFile({ origins: [site.server.origin] }, model);
    // Apply the triangle limit of wearables, so that previews cannot freeze the list.
    return (await import("../view/picture")).pictureOf(
      readModels([{ bytes }], { ...UNPLACED, TRIANGLES: WEARABLE.TRIANGLES }),
    );
  };
  const url = useCachedQuery(`picture ${id}`, () => draw().catch(() => undefined)).value;
  return (
    <div class="creation-picture">{url ? <img src={url} alt="" /> : <Icon name={model ? "world" : "ticket"} />}</div>
  );
}

function Price({ site, listed: { id, price } }: { readonly site: Site; readonly listed: ListedCreation }) {
  const typed = useSignal("");
  const set = async (label: string, wanted: bigint): Promise<string> => {
    await transact(await requireAccount(), {
      label,
      call: worldOf(site).call("setPrice", [BigInt(id), wanted]),
      terms: { amount: exactText(wanted, site.cos) },
    });
    return label;
  };
  const change = async (): Promise<string> => {
    await showSheet(t("Change price"), (done) => (
      <ActionForm
        look="primary"
        label={t("Continue")}
        action={async () => void (readAmount(typed.value, site.cos) && done())}
      >
        <DecimalField label={t("Price in COS")} value={typed} />
      </ActionForm>
    ));
    const wanted = readAmount(typed.value, site.cos);
    return set(t("Sell for {price}", { price: amountText(wanted, site.cos) }), wanted);
  };
  return (
    <>
      <ActionForm label={t("Change price")} action={change} />
      {price !== "0" && <ActionForm look="plain" label={t("Stop selling")} action={() => set(t("Stop selling"), 0n)} />}
    </>
  );
}
