import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { withGame } from "../boards/knownGames";
import { GAME_PAGES } from "../games";
import { readyNetwork, requireNetwork, server } from "../../shell/networkState";
import { NoSuchPage } from "../../shell/NoSuchPage";
import { apiOf, playsAt, type Guest } from "../guest";
import { gameAt, gameOf, isObstacle, joinTable, type Obstacle } from "../match";
import { ServerError } from "../../shell/server";
import type { GameName } from "../../../../protocol/api/siteNetwork";
import { becomePlayer, knownGuest, playOnHere, player } from "../../account/player";
import { PostedApi } from "../postedApi";
import { lockSeat, type SeatLock } from "../seatLock";
import { inWords } from "../../shell/words";
import { t } from "../../ui/language";
import { useArmed } from "../../ui/useArmed";
import { Stakes } from "./GamePage";
import { SeatedTable } from "./SeatedTable";
import { Failure, useAction, type ActionState } from "../../ui/useAction";
import type { SessionId, ShownSession } from "../../../../sdk/layer2/terms";
import { tableName } from "../tableName";

const LOOK_AGAIN_MS = 3_000;

/** The states of a table's page. */
type Scene =
  | { readonly kind: "loading" }
  | { readonly kind: "invited"; readonly game: GameName; readonly session: ShownSession }
  | { readonly kind: "locked"; readonly session: SessionId }
  | { readonly kind: "elsewhere"; readonly game: GameName; readonly guest: Guest; readonly session: SessionId }
  | { readonly kind: "seated"; readonly game: GameName; readonly guest: Guest; readonly session: SessionId }
  | { readonly kind: Obstacle }
  | { readonly kind: "failed"; readonly why: string };

/** @param id Name of a table (`tableName`), or a leaf for whichever table is there now. */
export function TablePage({ id }: { readonly id: string }) {
  if (!/^\d{1,10}(-\w+)?$/.test(id)) return <NoSuchPage />;
  const ready = readyNetwork();
  return ready === undefined ? (
    <p class="muted">{t("Waiting for the network…")}</p>
  ) : (
    <AtTable key={ready.id} name={id} />
  );
}

function AtTable({ name }: { readonly name: string }) {
  const { scene: now, seat, refresh } = useScene(name);
  const attempt = useAction();
  const sit = (session: ShownSession): void =>
    attempt.run(async () => {
      const guest = await becomePlayer();
      if (!(await joinTable(server, guest, session))) throw new ServerError("WRONG_PHASE");
      await refresh();
    });

  switch (now.kind) {
    case "loading":
      return <p class="muted">{t("Looking at the table…")}</p>;
    case "seated":
      return withGame(now.game, (known) => <SeatedTable known={known} guest={now.guest} session={now.session} />);
    case "elsewhere":
      return <Elsewhere attempt={attempt} takeOver={() => seat(now.guest, now.game, now.session, true)} />;
    case "invited":
      return <Invitation game={now.game} attempt={attempt} sit={() => sit(now.session)} />;
    case "locked":
      return <Locked attempt={attempt} playOn={() => playOnHere(now.session).then(refresh)} />;
    case "failed":
      return (
        <Closed
          title={t("This table does not open yet.")}
          why={t("{why} This page tries again by itself.", { why: now.why })}
        />
      );
    default: {
      const [title, why] = OBSTACLES[now.kind];
      return (
        <>
          <Closed title={title} why={why} />
          {now.kind === "gone" && (
            <a href={`/explorer/tables/${Number.parseInt(name)}`}>{t("See how games at this table ended")}</a>
          )}
        </>
      );
    }
  }
}

/** Finds out what this player can do at a table, and locks the player's seat for this tab. */
function useScene(name: string) {
  const index = Number.parseInt(name);
  const scene = useSignal<Scene>({ kind: "loading" });
  const lock = useRef<SeatLock | undefined>(undefined);
  const isShown = useRef(true);

  const seat = async (guest: Guest, game: GameName, session: SessionId, takeOver = false): Promise<void> => {
    const held = await lockSeat(`table-${requireNetwork().id}-${tableName(session)}`, takeOver);
    if (!isShown.current) return held?.release();
    lock.current = held;
    if (held === undefined) return void (scene.value = { kind: "elsewhere", game, guest, session });
    void held.lost.then(() => (scene.value = { kind: "elsewhere", game, guest, session }));
    scene.value = { kind: "seated", game, guest, session };
  };

  /** Reads the table and decides what this player can do here. */
  const refresh = async (): Promise<void> => {
    const network = requireNetwork();
    const posted = new PostedApi(server);
    const told = await apiOf(server)
      .session(index)
      .catch((error: unknown) => ({ error }));
    // A sequencer that is silent, or denies a table that runs in the posted batches, does not keep its players away.
    const isTold = told !== undefined && !("error" in told);
    const found = isTold
      ? told
      : await posted.table(index).then(
          (table) => table?.whole(),
          () => undefined,
        );
    if (found === undefined && told !== undefined && "error" in told) throw told.error;
    if (found === undefined || ![`${index}`, tableName(found)].includes(name))
      return void (scene.value = { kind: "gone" });
    const game = gameAt(network, found);
    const own = found.players.find(({ owner }) => owner === player.value?.address.toLowerCase());
    if (own !== undefined && game !== undefined) {
      const guest = await knownGuest(own.account, isTold ? undefined : posted);
      if (guest === undefined || !playsAt(guest, own)) return void (scene.value = { kind: "locked", session: found });
      return seat(guest, game, found);
    }
    const offered = gameOf(network, found);
    scene.value = isObstacle(offered) ? { kind: offered } : { kind: "invited", game: offered, session: found };
  };

  useEffect(() => {
    isShown.current = true;
    document.title = `${t("Table {index}", { index })} · COS GameNet`;
    let again: ReturnType<typeof setTimeout> | undefined;
    const tryLook = (): void =>
      void refresh().catch((error: unknown) => {
        scene.value = { kind: "failed", why: inWords(error) };
        if (isShown.current) again = setTimeout(tryLook, LOOK_AGAIN_MS);
      });
    tryLook();
    return () => {
      isShown.current = false;
      clearTimeout(again);
      lock.current?.release();
    };
  }, [name]);
  return { scene: scene.value, seat, refresh };
}

interface ElsewhereProps {
  readonly attempt: ActionState;
  readonly takeOver: () => Promise<void>;
}

function Elsewhere({ attempt, takeOver }: ElsewhereProps) {
  return (
    <Notice title={t("You sit here in another tab.")}>
      <button class="primary" onClick={() => attempt.run(takeOver)}>
        {t("Play in this tab")}
      </button>
      <Failure problem={attempt.problem} />
    </Notice>
  );
}

interface InvitationProps {
  readonly game: GameName;
  readonly attempt: ActionState;
  readonly sit: () => void;
}

function Invitation({ game, attempt, sit }: InvitationProps) {
  const isArmed = useArmed();
  const title = GAME_PAGES.find(({ name }) => name === game)?.title ?? "";
  return (
    <Notice title={t("A seat at {title} is open.", { title: title.toLowerCase() })}>
      <Stakes />
      <button class="primary" disabled={attempt.isBusy || !isArmed} onClick={sit}>
        {attempt.isBusy ? t("One moment…") : t("Take the seat")}
      </button>
      <Failure problem={attempt.problem} />
    </Notice>
  );
}

interface LockedProps {
  readonly attempt: ActionState;
  readonly playOn: () => Promise<void>;
}

function Locked({ attempt, playOn }: LockedProps) {
  return (
    <Notice title={t("You sit at this table.")}>
      <p>
        {t(
          "The seat is not with this browser. Move it here, and the game goes on. A choice that you made in secret can be shown only where you made it.",
        )}
      </p>
      <button class="primary" disabled={attempt.isBusy} onClick={() => attempt.run(playOn)}>
        {t("Play on here")}
      </button>
      <Failure problem={attempt.problem} />
    </Notice>
  );
}

function Closed({ title, why }: { readonly title: string; readonly why: string }) {
  return (
    <Notice title={title}>
      <p>{why}</p>
      <a class="button primary" href="/">
        {t("Choose a game")}
      </a>
    </Notice>
  );
}

const OBSTACLES: Readonly<Record<Obstacle, readonly [title: string, why: string]>> = {
  taken: [t("This seat is taken."), t("Two others play here already. Ask for a new link, or open a table yourself.")],
  gone: [t("This table is over."), t("Its game has ended, or whoever invited you waits no longer.")],
  unusual: [
    t("Do not sit down here."),
    t("This table is not played as this site plays: for another stake, with other times, or by other rules."),
  ],
};

function Notice({ title, children }: { readonly title: string; readonly children: ComponentChildren }) {
  return (
    <section class="notice">
      <h1>{title}</h1>
      {children}
    </section>
  );
}
