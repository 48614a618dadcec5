import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import type { GameWithRules } from "../../../../protocol/api/hostedGames";
import { tableName } from "../../../../protocol/layer2/tableName";
import type { L2Session } from "../../../../sdk/layer2/sequencerApi";
import { playsAt, seatOf, type PlayerAccount } from "../../../../sdk/site/playerAccount";
import { PostedApi } from "../../../../sdk/site/postedApi";
import { ServerError } from "../../../../sdk/site/server";
import { apiOf } from "../../../../sdk/site/siteL2";
import { knownPlayer, playOnHere } from "../../account/player";
import { guest, ownAmong } from "../../account/remembered";
import { readyNetwork, requireNetwork, server } from "../../chain/networkState";
import { Lazy } from "../../ui/Lazy";
import { NoSuchPage } from "../../ui/NoSuchPage";
import { formatError } from "../../chain/errorMessages";
import { t } from "../../ui/language";
import { ActionForm } from "../../chain/useAction";
import { readGame } from "../../chain/games";
import { signedSeat } from "./signedSeats";
import { FinishedTable } from "./table/FinishedTable";
import { LiveTable } from "./table/LiveTable";
import { lockSeat, type SeatLock } from "./table/seatLock";

const LOOK_AGAIN_MS = 3_000;

const matchTable = async () => (await import("./match/MatchTable")).MatchTable;

interface Found {
  readonly game: GameWithRules;
  readonly session: L2Session;
  /** Undefined for a spectator. */
  readonly playerAccount: PlayerAccount | undefined;
}

/**
 * The states of the table page. In `locked`, another device controls the player's seat. In `elsewhere`, another tab
 * does.
 */
type Scene =
  | { readonly kind: "loading" | "over" | "foreign" }
  | ({ readonly kind: "live" | "locked" | "elsewhere" } & Found)
  | { readonly kind: "failed"; readonly why: string };

/**
 * Page for playing at or watching a table.
 * @param id A table name as returned by `tableName`, or a leaf index to show whichever table currently occupies that
 * leaf.
 */
export function TablePage({ id }: { readonly id: string }) {
  if (!/^\d{1,10}(-\w{1,13})?$/.test(id)) return <NoSuchPage />;
  const ready = readyNetwork();
  return ready === undefined ? (
    <p class="muted">{t("Waiting for the network…")}</p>
  ) : (
    <AtTable key={ready.id} name={id} />
  );
}

function AtTable({ name }: { readonly name: string }) {
  const { scene, enter, refresh } = useScene(name);
  switch (scene.kind) {
    case "loading":
      return <p class="muted">{t("Loading the table…")}</p>;
    case "live":
      return scene.game.manifest.live ? <Lazy load={matchTable} props={scene} /> : <LiveTable {...scene} />;
    case "over":
      return <FinishedTable name={name} />;
    case "elsewhere":
      return (
        <Notice title={t("This game is open in another tab.")}>
          <ActionForm look="primary" label={t("Play in this tab")} action={() => enter(scene, true)} />
        </Notice>
      );
    case "locked":
      return (
        <Notice title={t("You are playing at this table.")}>
          <p>
            {t(
              "You joined this game on another device. You can continue here, but a hidden move can be revealed only on the device where you made it.",
            )}
          </p>
          <ActionForm
            look="primary"
            label={t("Continue on this device")}
            action={() => playOnHere(scene.session).then(refresh)}
          />
        </Notice>
      );
    case "foreign":
      return (
        <Notice title={t("This site cannot display this table.")}>
          <p>{t("Its game has no board on this site, or its wager is in an unsupported token.")}</p>
          {requireNetwork().filesOrigin === undefined && <p>{formatError(new ServerError("SAMPLES_ONLY"))}</p>}
        </Notice>
      );
    case "failed":
      return (
        <Notice title={t("Could not open this table.")}>
          <p>{t("{why} Retrying automatically.", { why: scene.why })}</p>
        </Notice>
      );
  }
}

/** Fetches a table and determines what the current user can do at it. */
async function sceneOf(name: string): Promise<Scene> {
  const index = Number.parseInt(name);
  const posted = new PostedApi(server);
  const told = await apiOf(server)
    .session(index)
    .catch((error: unknown) => ({ error }));
  // Fall back to the posted batches, so that a sequencer that is down or hides the table cannot lock players out.
  const isTold = told !== undefined && !("error" in told);
  const session = isTold
    ? told
    : await posted.table(index).then(
        (table) => table?.whole(),
        () => undefined,
      );
  if (session === undefined && told !== undefined && "error" in told) throw told.error;
  if (session === undefined || ![`${index}`, tableName(session)].includes(name)) return { kind: "over" };
  const game = await readGame(session.game.gameId).catch((error: ServerError) => {
    if (error.code !== "UNKNOWN" && error.code !== "SAMPLES_ONLY") throw error;
  });
  if (game === undefined || session.game.asset !== 0) return { kind: "foreign" };
  // Only the browser with the match token can play a real-time match. Taking the seat from it would only stop it from
  // posting the verdict.
  if (game.manifest.live && signedSeat(tableName(session))?.matchToken === undefined) {
    return { kind: "live", game, session, playerAccount: undefined };
  }
  const found = await seatedIn(game, session, isTold ? undefined : posted);
  if (found.kind === "live" && found.playerAccount !== undefined) return found;
  // Also check the posted batches if the sequencer does not report a seat that this browser signed for.
  const whole =
    signedSeat(name) &&
    (await posted.table(session).then(
      (table) => table?.whole(),
      () => undefined,
    ));
  const other = whole && (await seatedIn(game, whole, posted));
  return other?.kind === "live" && other.playerAccount !== undefined ? other : found;
}

async function seatedIn(game: GameWithRules, session: L2Session, reader: PostedApi | undefined) {
  const owner = ownAmong(session.players.map((each) => each.owner));
  const own = seatOf(session, owner);
  const playerAccount = own && (await knownPlayer({ account: own.account, reader }, owner === guest.value));
  const kind =
    own === undefined || (playerAccount && playsAt(playerAccount, own)) ? ("live" as const) : ("locked" as const);
  return { kind, game, session, playerAccount };
}

/** Tracks the state of the table page, and locks the player's seat so that only this tab can play it. */
function useScene(name: string) {
  const scene = useSignal<Scene>({ kind: "loading" });
  const lock = useRef<SeatLock | undefined>(undefined);
  const isShown = useRef(true);
  const enter = async (found: Found, takeOver = false): Promise<void> => {
    const held = await lockSeat(`table-${requireNetwork().id}-${tableName(found.session)}`, takeOver);
    if (!isShown.current) return held?.release();
    lock.current = held;
    void held?.lost.then(() => {
      scene.value = { ...found, kind: "elsewhere" };
    });
    scene.value = { ...found, kind: held === undefined ? "elsewhere" : "live" };
  };
  const refresh = async (): Promise<void> => {
    const found = await sceneOf(name);
    if (found.kind === "live" && found.playerAccount !== undefined) return enter(found);
    scene.value = found;
  };
  useEffect(() => {
    isShown.current = true;
    document.title = `${t("Table {index}", { index: Number.parseInt(name) })} · COS GameNet`;
    let again: ReturnType<typeof setTimeout> | undefined;
    const tryLook = (): void =>
      void refresh().catch((error: unknown) => {
        scene.value = { kind: "failed", why: formatError(error) };
        if (isShown.current) again = setTimeout(tryLook, LOOK_AGAIN_MS);
      });
    tryLook();
    return () => {
      isShown.current = false;
      clearTimeout(again);
      lock.current?.release();
    };
  }, [name]);
  return { scene: scene.value, enter, refresh };
}

const Notice = ({ title, children }: { readonly title: string; readonly children: ComponentChildren }) => (
  <section>
    <h1>{title}</h1>
    {children}
  </section>
);
