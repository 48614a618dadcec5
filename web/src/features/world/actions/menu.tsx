import { WORLD_FILE } from "../../../../../protocol/api/siteNetwork";
import { connectedAccount, requireAccount } from "../../../account/connectedAccount";
import type { ConnectedAccount } from "../../../chain/transact";
import { cancel, list } from "../../market/orders";
import { Sell } from "../../market/Sell";
import { money } from "../../../chain/networkState";
import { queries, useCachedQuery } from "../../../chain/queries";
import { QueryClientProvider } from "@tanstack/preact-query";
import { t } from "../../../ui/language";
import { showSheet } from "../../../ui/Sheet";
import { isSameAddress } from "../../../ui/text";
import { ActionForm } from "../../../chain/useAction";
import { keyOf, type Cell } from "../land/grid";
import type { Presence } from "../talk/presence";
import { readWearable } from "../talk/wearable";
import { heldItems } from "../creations/creations";
import type { World } from "../world";
import { assetsOf, parcelOn } from "../contracts";
import { vouch } from "../creations/tokenGate";
import { asksOf, parcelName } from "./parcel";
import { playerName } from "../../../account/knownNames";

/**
 * Opens the world menu, which shows the parcel's owner, the visitor's avatar settings and links to the other world
 * pages.
 */
export const showMenu = (world: World): Promise<void> =>
  showSheet(world.placeName(), (done) => (
    <QueryClientProvider client={queries}>
      <Menu world={world} done={done} />
    </QueryClientProvider>
  ));

function Menu({ world, done }: { readonly world: World; readonly done: () => void }) {
  const cell = world.land.here.value;
  const presence = world.presence.value;
  const user = connectedAccount.value;
  const parcel = world.land.grid.value?.get(keyOf(cell));
  const pages = {
    "/world/creations": t("Creations"),
    "/files": t("Files"),
    [parcel ? `/complaints?subject=${parcel.id}` : "/complaints"]: t("File a complaint"),
  };
  return (
    <div class="stack">
      {parcel?.holder && (
        <p>
          <a href={`/players/${parcel.holder}`} onClick={done}>
            {t("Owned by {holder}", { holder: playerName(parcel.holder) })}
          </a>
        </p>
      )}
      {user && isSameAddress(parcel?.holder, user.address) && <Sale user={user} cell={cell} done={done} />}
      {presence && <AvatarSettings presence={presence} user={user} done={done} />}
      <p class="row">
        {Object.entries(pages).map(([href, name]) => (
          <a key={href} href={href} onClick={done}>
            {name}
          </a>
        ))}
        <a href={`/${WORLD_FILE}`} download>
          {t("Download the world viewer")}
        </a>
      </p>
      <p class="muted">{t("Walk with the arrow keys or WASD, or tap the ground. Drag to look around.")}</p>
    </div>
  );
}

function Sale({
  user,
  cell,
  done,
}: {
  readonly user: ConnectedAccount;
  readonly cell: Cell;
  readonly done: () => void;
}) {
  const read = async () => {
    const { id } = await parcelOn(user.site, cell);
    return { id, asks: await asksOf(user.site, id) };
  };
  const found = useCachedQuery(`sale ${keyOf(cell)}`, read).value;
  const name = parcelName(cell);
  if (found === undefined) return null;
  const [order] = found.asks;
  if (order === undefined) {
    return <Sell name={name} sell={(price) => list(user, { id: found.id, name }, price).then(done)} />;
  }
  const label = t("Cancel listing ({price})", { price: money(BigInt(order.order.unitPrice)) });
  return <ActionForm label={label} action={() => cancel(user, order, label).then(done)} />;
}

function AvatarSettings({
  presence,
  user,
  done,
}: {
  readonly presence: Presence;
  readonly user: ConnectedAccount | undefined;
  readonly done: () => void;
}) {
  const read = async () => {
    if (user === undefined) return [];
    const { site } = user;
    const found = (await heldItems(user)).map(async (id) => {
      const wearable = await readWearable(
        { origins: [site.server.origin] },
        await assetsOf(site).read("uri", [BigInt(id)]),
      );
      return wearable ? [{ id, name: wearable.name }] : [];
    });
    return (await Promise.all(found)).flat();
  };
  const wearables = useCachedQuery(`wearables ${user?.address}`, read).value ?? [];
  const { account, wears } = presence.profile.value;
  const show = (id?: string) => async (): Promise<void> => {
    const signer = await requireAccount();
    await vouch(presence.visit, signer);
    presence.profile.value = { account: signer.address.toLowerCase(), ...(id && { wears: id }) };
    done();
  };
  const hide = async (): Promise<void> => {
    presence.profile.value = {};
    done();
  };
  return (
    <>
      {account ? (
        <ActionForm label={t("Hide my account")} action={hide} />
      ) : (
        <ActionForm label={t("Show my account to others")} action={show()} />
      )}
      {wearables.map(({ id, name }) => (
        <ActionForm
          key={id}
          label={id === wears ? t("Take off {name}", { name }) : t("Wear {name}", { name })}
          action={show(id === wears ? undefined : id)}
        />
      ))}
    </>
  );
}
