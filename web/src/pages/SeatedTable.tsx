import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { PracticeBoard } from "../boards/PracticeBoard";
import type { KnownGame } from "../boards/knownGames";
import { GAME_PAGES } from "../games";
import { isSilent, server } from "../networkState";
import type { Guest } from "../play/guest";
import { KEEP_EVERY_MS, keepTable } from "../play/match";
import { Table, type TableView } from "../play/table";
import { becomePlayer, money, purse, refreshPurse, secrets } from "../player";
import { isPrivate } from "../privateTables";
import { sentenceOf } from "../words";
import { BrowserKeyNote } from "./BrowserKeyNote";
import { Problem, useAttempt, type Attempt } from "./useAttempt";
import { wordToHex } from "../../../protocol/hex";
import type { SessionId } from "../../../sdk/layer2/terms";
import { tableName } from "../play/tableName";

interface SeatedTableProps<View, Choice> {
  readonly known: KnownGame<View, Choice>;
  readonly guest: Guest;
  readonly session: SessionId;
}

/** A table as a seated player sees it, from waiting to the end. */
export function SeatedTable<View, Choice>({ known, guest, session }: SeatedTableProps<View, Choice>) {
  const attempt = useAttempt();
  const { table, now } = useTable({ known, guest, session }, attempt);
  const chosen = useSignal<{ readonly choice: Choice } | undefined>(undefined);
  const info = GAME_PAGES.find(({ name }) => name === known.name) ?? GAME_PAGES[0];
  const isWaiting = now?.phase === "waiting";
  useLobby({ known, guest, session }, isWaiting);

  if (now === undefined) return <p class="muted">Looking at the table…</p>;
  const { Board, board } = known;
  const { seat, game, refusal, silentSince } = now;
  const isLockedOut = refusal === "FORGED" || refusal === "KEY_EXPIRED";
  return (
    <>
      <h1 class="small">{info.title}</h1>
      {silentSince !== undefined && !isSilent.value && (
        <p class="problem" role="alert">
          The game server has not answered since {timeOf(silentSince)}. Your coins and moves are kept; this page goes on
          by itself.
        </p>
      )}
      {refusal !== undefined && (
        <p class="problem" role="alert">
          {sentenceOf(refusal)}
          {isLockedOut && <PlayOn />}
        </p>
      )}
      <Problem error={attempt.error} />
      {isWaiting && (
        <Waiting known={known} session={session} stake={now.stake} leave={async () => table.current?.leave()} />
      )}
      {game !== undefined && seat !== undefined && (
        <div class="board-space">
          <Board
            game={game}
            seat={seat}
            canChoose={!now.isSending && board.choices(game, seat).length > 0}
            choose={(choice) => {
              chosen.value = { choice };
              table.current?.choose(choice);
            }}
            pending={now.isSending ? chosen.value?.choice : undefined}
            secrets={secrets}
          />
          <p class="turn" role="status">
            {now.phase === "playing" &&
              turnOf(now, board.choices(game, seat).length > 0, board.waitingFor(game).includes(seat))}
          </p>
        </div>
      )}
      {(now.phase === "over" || now.phase === "gone") && (
        <Ending
          session={session}
          share={game === undefined ? undefined : board.result(game)?.[seat ?? 0]}
          stake={now.stake}
          isPaid={!attempt.isBusy}
          slug={info.slug}
        />
      )}
      {now.phase !== "playing" && <BrowserKeyNote />}
    </>
  );
}

/** Follows a table while the page shows it. */
function useTable<View, Choice>({ known, guest, session }: SeatedTableProps<View, Choice>, attempt: Attempt) {
  const view = useSignal<TableView<View> | undefined>(undefined);
  const table = useRef<Table<View, Choice> | undefined>(undefined);
  useEffect(() => {
    const closed = new AbortController();
    const { signal } = closed;
    const own = new Table(guest, session, known.board, secrets, (now) => (view.value = now));
    table.current = own;
    void attempt.run(async () => {
      await own.follow(signal);
      await refreshPurse(guest);
    });
    // Polls at once after the device wakes up or is online again.
    const poll = (): void => own.poll();
    for (const event of ["online", "pageshow", "focus"]) addEventListener(event, poll, { signal });
    document.addEventListener("visibilitychange", poll, { signal });
    return () => closed.abort();
  }, [session.opening]);
  return { table, now: view.value };
}

/** Keeps a table in the lobby while it waits for players. */
function useLobby<View, Choice>({ known, guest, session }: SeatedTableProps<View, Choice>, isWaiting: boolean): void {
  useEffect(() => {
    if (!isWaiting) return;
    // If the lobby is full, the table stays open: its link still works.
    const keep = (): void =>
      void keepTable(server, guest, session, known.name, isPrivate(session)).catch(() => undefined);
    keep();
    const timer = setInterval(keep, KEEP_EVERY_MS);
    return () => clearInterval(timer);
  }, [isWaiting]);
}

/** Grants this browser a new session key, after another device has replaced the old one. */
function PlayOn() {
  const attempt = useAttempt();
  const playOn = async (): Promise<void> => {
    await becomePlayer();
    location.reload();
  };
  return (
    <>
      <button onClick={() => void attempt.run(playOn)}>Play on here</button>
      <Problem error={attempt.error} />
    </>
  );
}

const timeOf = (milliseconds: number): string =>
  new Date(milliseconds).toLocaleTimeString([], { hour: "2-digit", minute: "2-digit" });

function turnOf({ isSending, deadline }: TableView<unknown>, isYours: boolean, isDue: boolean): string {
  if (isSending) return "Sending your move…";
  if (isYours) return `Your move, until ${timeOf(deadline)}`;
  // Moves without a choice are made by the page.
  return isDue ? "One moment…" : `Their move, until ${timeOf(deadline)}`;
}

interface WaitingProps<View, Choice> {
  readonly known: KnownGame<View, Choice>;
  readonly session: SessionId;
  readonly stake: bigint;
  readonly leave: () => Promise<void>;
}

function Waiting<View, Choice>({ known, session, stake, leave }: WaitingProps<View, Choice>) {
  const attempt = useAttempt();
  const isCopied = useSignal(false);
  const link = `${location.origin}/table/${tableName(session)}`;
  const share = async (): Promise<void> => {
    if (typeof navigator.share === "function") {
      // Closing the share dialog is not an error.
      return navigator.share({ title: "COS GameNet", url: link }).catch(() => undefined);
    }
    await navigator.clipboard.writeText(link);
    isCopied.value = true;
  };
  return (
    <div class="two">
      <section class="seat-card">
        <h2>{isPrivate(session) ? "Send this link to your friend" : "Looking for an opponent…"}</h2>
        {!isPrivate(session) && <p>Or bring somebody by this link:</p>}
        <p class="link">
          <a href={link} target="_blank" rel="noopener" data-invitation>
            {link}
          </a>
        </p>
        <div class="actions">
          <button class="primary" onClick={() => void attempt.run(share)}>
            {isCopied.value ? "Copied" : "Share the link"}
          </button>
          <button onClick={() => void attempt.run(leave)}>Leave, and take {money(stake)} back</button>
        </div>
        <Problem error={attempt.error} />
        <p class="muted" role="status">
          The game begins by itself as soon as somebody sits down. From then on each move has an hour: whoever lets them
          pass has lost.
        </p>
      </section>
      <section class="practice" aria-label="Practice">
        <PracticeBoard game={known.name} />
      </section>
    </div>
  );
}

interface EndingProps {
  readonly session: SessionId;
  /** The player's share of the pot in basis points; undefined if this page did not see the end. */
  readonly share: number | undefined;
  readonly stake: bigint;
  readonly isPaid: boolean;
  readonly slug: string;
}

function Ending({ session, share, stake, isPaid, slug }: EndingProps) {
  const title =
    share === undefined
      ? "This table is over."
      : share === 5_000
        ? "A draw. Both have their coins back."
        : share > 5_000
          ? `You won ${money((2n * stake * BigInt(share)) / 10_000n)}.`
          : "They won this one.";
  return (
    <section class="ending" role="status">
      <h2>{title}</h2>
      <p>{isPaid && purse.value !== undefined ? `You have ${money(purse.value)} now.` : "The pot is being paid…"}</p>
      <div class="actions">
        <a class="button primary" href={`/play/${slug}`}>
          Play again
        </a>
        <a class="button" href="/coins">
          Cash out
        </a>
      </div>
      <a href={`/explorer/sessions/${wordToHex(session.opening)}`}>Was this fair? Replay it in the explorer</a>
    </section>
  );
}
