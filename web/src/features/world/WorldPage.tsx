import { useSignal } from "@preact/signals";
import { useEffect, useMemo } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { remembered } from "../../account/remembered";
import { useCachedQuery } from "../../chain/queries";
import { Lazy } from "../../ui/Lazy";
import { readyNetwork, server } from "../../chain/networkState";
import { Starting } from "../../chain/Starting";
import { t } from "../../ui/language";
import { Title } from "../../ui/parts";
import { isSameAddress } from "../../ui/text";
import { ActionForm } from "../../chain/useAction";
import { isClaimable, keyOf, parseCell } from "./land/grid";
import { World, type TableSpot } from "./world";
import { WorldView } from "./WorldView";

// Code that signs transactions is loaded lazily, on first use.
const parcelActions = () => import("./actions/parcel");
const builder = async () => (await import("./actions/Builder")).Builder;
const seat = async () => (await import("./actions/Seat")).Seat;
const table = async () => (await import("../play/TablePage")).TablePage;

/**
 * The 3D world page, at `/world?at=x,y`. If the URL has a `sit` parameter, that game table is displayed on top of the
 * world.
 */
export function WorldPage() {
  const network = readyNetwork();
  if (network !== undefined) return <Visit key={network.id} contract={network.onchain?.contracts.World} />;
  return (
    <>
      <Title text={t("World")} />
      <Starting />
    </>
  );
}

function Visit({ contract }: { readonly contract: string | undefined }) {
  const { at, sit } = useLocation().query;
  const world = useMemo(() => new World([server.origin], parseCell(at), server), []);
  const here = keyOf(world.land.here.value);
  const account = remembered.value?.address;
  useEffect(() => {
    if (sit) return;
    document.title = `${t("World")} · COS GameNet`;
    history.replaceState(history.state, "", `/world?at=${here}`);
  }, [here, sit]);
  // Also subscribe to the account, because a parcel sale emits no `World` event but does mention the buyer and seller.
  useCachedQuery("land grid", () => world.land.refresh(), { topics: [contract, account] });
  const menu = <ActionForm label={t("More")} action={async () => (await import("./actions/menu")).showMenu(world)} />;
  return (
    <>
      <div hidden={Boolean(sit)}>
        <WorldView world={world} menu={menu}>
          {!sit && <Actions world={world} />}
        </WorldView>
      </div>
      {sit && <Lazy key={sit} load={table} props={{ id: sit }} />}
    </>
  );
}

function Actions({ world }: { readonly world: World }) {
  const isBuilding = useSignal(false);
  const seated = useSignal<TableSpot | undefined>(undefined);
  if (isBuilding.value) {
    return (
      <Lazy
        load={builder}
        props={{
          world,
          onEnd: () => {
            isBuilding.value = false;
          },
        }}
      />
    );
  }
  if (seated.value) {
    return (
      <Lazy
        load={seat}
        props={{
          spot: seated.value,
          onEnd: () => {
            seated.value = undefined;
          },
        }}
      />
    );
  }
  const here = world.land.here.value;
  const grid = world.land.grid.value;
  const parcel = grid?.get(keyOf(here));
  const lock = world.content.value?.locked?.[0]?.lock;
  const isOwn = remembered.value !== undefined && isSameAddress(parcel?.holder, remembered.value.address);
  const tables = world.tables.value.filter((_, at) => world.town.value === undefined || at === world.nearTable.value);
  return (
    <>
      {tables.map((spot) => (
        <button
          key={spot.room}
          class="primary"
          onClick={() => {
            seated.value = spot;
          }}
        >
          {t("Sit down: {game}", { game: world.gameName(spot.game) })}
        </button>
      ))}
      {lock && (
        <ActionForm
          key={lock.item}
          look="primary"
          label={t("Enter with a ticket")}
          action={async () => (await import("./creations/tokenGate")).enter(world, lock)}
        />
      )}
      {grid && isClaimable(grid, here) && (
        <ActionForm
          key={keyOf(here)}
          label={t("Claim this parcel")}
          action={async () => (await parcelActions()).claim(world.land.here.value)}
        />
      )}
      {parcel?.isForSale && !isOwn && (
        <ActionForm
          key={parcel.id}
          label={t("Buy this parcel")}
          action={async () => (await parcelActions()).buyParcel(world.land.here.value)}
        />
      )}
      {isOwn && world.town.value && (
        <button
          class="primary"
          onClick={() => {
            isBuilding.value = true;
          }}
        >
          {t("Build")}
        </button>
      )}
    </>
  );
}
