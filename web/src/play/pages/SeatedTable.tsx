import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import { PracticeBoard } from "../boards/PracticeBoard";
import type { KnownGame } from "../boards/knownGames";
import { GAME_PAGES } from "../games";
import { isSilent, requireNetwork, server } from "../../shell/networkState";
import { isLive, onChange } from "../../shell/changes";
import { readAgain } from "../../shell/readings";
import { useStanding } from "../../account/standing";
import { momentText, timeText } from "../../ui/text";
import { stakeOf } from "../coins";
import { PostedApi } from "../postedApi";
import { askToForce, type Guest } from "../guest";
import { KEEP_EVERY_MS, keepTable } from "../match";
import { chainSeconds } from "../../shell/server";
import type { GameName } from "../../../../protocol/api/siteNetwork";
import { Table, type Forcing, type TableView } from "../table";
import { money, playOnHere, secrets } from "../../account/player";
import { isPrivate } from "../privateTables";
import { sentenceOf } from "../../shell/words";
import { Failure, useAction, type ActionState } from "../../ui/useAction";
import { wordToHex } from "../../../../protocol/hex";
import type { SessionId } from "../../../../sdk/layer2/terms";
import { tableName } from "../tableName";
import { t } from "../../ui/language";

function forcingOf(session: SessionId): Forcing {
  const { certifiedAbove } = requireNetwork();
  const now = (): number => chainSeconds(requireNetwork());
  return {
    ask: (signed) => askToForce(server, signed),
    // A restart of the sequencer takes less time.
    afterMs: 30_000,
    posted: () => new PostedApi(server).table(session),
    now,
    isCautious: certifiedAbove !== undefined && stakeOf(requireNetwork()) > BigInt(certifiedAbove),
  };
}

interface SeatedTableProps<View, Choice> {
  readonly known: KnownGame<View, Choice>;
  readonly guest: Guest;
  readonly session: SessionId;
}

/** A table as a seated player sees it, from waiting to the end. */
export function SeatedTable<View, Choice>({ known, guest, session }: SeatedTableProps<View, Choice>) {
  const attempt = useAction();
  const { table, now } = useTable({ known, guest, session }, attempt);
  const chosen = useSignal<{ readonly choice: Choice } | undefined>(undefined);
  const info = GAME_PAGES.find(({ name }) => name === known.name) ?? GAME_PAGES[0];
  const isWaiting = now?.phase === "waiting";
  useLobby(known.name, session, isWaiting);

  if (now === undefined) return <p class="muted">{t("Looking at the table…")}</p>;
  const { Board, board } = known;
  const { seat, game, refusal, silentSince } = now;
  const isElsewhere = now.isElsewhere && (isWaiting || now.phase === "playing");
  return (
    <>
      <h1 class="small">{info.title}</h1>
      <Trouble {...now} />
      {now.isSending && now.forcing === undefined && (silentSince ?? now.delay ?? refusal) !== undefined && (
        <button onClick={() => table.current?.forceNow()}>{t("Send my move through the blockchain")}</button>
      )}
      {isElsewhere && <PlayOn session={session} />}
      {refusal !== undefined && !isElsewhere && (
        <p class="problem" role="alert">
          {sentenceOf(refusal)}
        </p>
      )}
      <Failure problem={attempt.problem} />
      {isWaiting && <Waiting known={known} session={session} view={now} leave={async () => table.current?.leave()} />}
      {game !== undefined && seat !== undefined && (
        <div class="board-space">
          <Board
            game={game}
            seat={seat}
            canChoose={!now.isSending && !isElsewhere && board.choices(game, seat).length > 0}
            choose={(choice) => {
              chosen.value = { choice };
              table.current?.choose(choice);
            }}
            pending={now.isSending ? chosen.value?.choice : undefined}
            secrets={secrets}
          />
          <p class="turn" role="status">
            {now.phase === "playing" &&
              !isElsewhere &&
              turnOf(now, board.choices(game, seat).length > 0, board.waitingFor(game).includes(seat))}
          </p>
        </div>
      )}
      {(now.phase === "over" || now.phase === "gone") && (
        <Ending
          session={session}
          share={game === undefined ? undefined : board.result(game)?.[seat ?? 0]}
          stake={now.stake}
          isPaid={now.isPaid || now.phase === "gone"}
          slug={info.slug}
        />
      )}
    </>
  );
}

/** Says that the sequencer is silent, or contradicts the blockchain. */
function Trouble({ silentSince, differs }: TableView<unknown>) {
  return (
    <>
      {silentSince !== undefined && !isSilent.value && (
        <p class="problem" role="alert">
          {t(
            "The game server has not answered since {time}. Your coins and moves are kept; this page goes on by itself.",
            { time: timeOf(silentSince) },
          )}
        </p>
      )}
      {differs && (
        <p class="problem" role="alert">
          {t(
            "The game server shows another table than the blockchain has. This page goes by the blockchain, and sends your moves there.",
          )}
        </p>
      )}
    </>
  );
}

/** Follows a table while the page shows it. */
function useTable<View, Choice>({ known, guest, session }: SeatedTableProps<View, Choice>, attempt: ActionState) {
  const view = useSignal<TableView<View> | undefined>(undefined);
  const table = useRef<Table<View, Choice> | undefined>(undefined);
  useEffect(() => {
    const closed = new AbortController();
    const { signal } = closed;
    const own = new Table(guest, session, known.board, secrets, (now) => (view.value = now), forcingOf(session));
    table.current = own;
    attempt.run(() => own.follow(signal));
    // Polls at once after the device wakes up or is online again.
    const poll = (): void => own.poll();
    for (const event of ["online", "pageshow", "focus"]) addEventListener(event, poll, { signal });
    document.addEventListener("visibilitychange", poll, { signal });
    const ends = [
      onChange(`table:${session.index}`, poll),
      onChange(wordToHex(session.opening), () => own.compare()),
      isLive.subscribe((live) => {
        own.isTold = live;
        poll();
      }),
    ];
    return () => [() => closed.abort(), ...ends].forEach((end) => end());
  }, [session.opening]);
  return { table, now: view.value };
}

/** Keeps a table in the lobby while it waits for any opponent. */
function useLobby(game: GameName, session: SessionId, isWaiting: boolean): void {
  useEffect(() => {
    if (!isWaiting || isPrivate(session)) return;
    // If the lobby is full, the table stays open: its link still works.
    const keep = (): void => void keepTable(server, session, game).catch(() => undefined);
    keep();
    const timer = setInterval(keep, KEEP_EVERY_MS);
    return () => clearInterval(timer);
  }, [isWaiting]);
}

/** Takes a seat back from another device. */
function PlayOn({ session }: { readonly session: SessionId }) {
  const attempt = useAction();
  return (
    <>
      <p class="problem" role="alert">
        {t("You went on playing on another device.")}{" "}
        <button
          disabled={attempt.isBusy}
          onClick={() => attempt.run(() => playOnHere(session).then(() => location.reload()))}
        >
          {t("Play on here")}
        </button>
      </p>
      <Failure problem={attempt.problem} />
    </>
  );
}

const DAY_MS = 86_400_000;

const fromNow = (milliseconds: number): number => milliseconds - 1_000 * chainSeconds(requireNetwork());

/** Formats a time, with its date if it is half a day ahead: a turn that is given again can last a week. */
const timeOf = (milliseconds: number): string =>
  (fromNow(milliseconds) > DAY_MS / 2 ? momentText : timeText)(milliseconds / 1_000);

/** Reasons why a move waits, by layer 2's code. */
const DELAYS: Readonly<Record<string, string>> = {
  RATE_LIMITED: t("the game server limits how fast you may play"),
  BUSY: t("the game server is busy"),
  WRONG_TIME: t("games are halted, or this one has run out of time"),
};

function turnOf(
  { isSending, delay, deadline, isExtended, forcing, awaitsCertificate }: TableView<unknown>,
  isYours: boolean,
  isDue: boolean,
): string {
  const isLate = fromNow(deadline) < 0;
  const time = timeOf(deadline);
  if (awaitsCertificate) return t("Your secret is shown once the validators have certified both choices.");
  if (forcing === "accepted") return t("The game server does not take your move, so it goes through the blockchain.");
  if (forcing === "refused")
    return t("Your move waits: neither the game server nor the blockchain takes it yet. Keep this page open.");
  if (delay !== undefined) {
    const reason = DELAYS[delay] ?? t("the game server has refused it");
    return isLate
      ? t("Your move waits: {reason}. Keep this page open: it tries again. Your turn is overdue.", { reason })
      : t("Your move waits: {reason}. Keep this page open: it tries again. Your turn lasts until {time}.", {
          reason,
          time,
        });
  }
  if (isSending) return t("Sending your move…");
  if (isYours)
    return isLate
      ? t("Your move, at once: it is overdue, and counts only until you are timed out")
      : isExtended
        ? t("Your move, with time given again, until {time}", { time })
        : t("Your move, until {time}", { time });
  // Moves without a choice are made by the page.
  if (isDue) return t("One moment…");
  return isLate
    ? t("Their move is overdue. It counts until they are timed out")
    : isExtended
      ? t("Their move, with time given again, until {time}", { time })
      : t("Their move, until {time}", { time });
}

interface WaitingProps<View, Choice> {
  readonly known: KnownGame<View, Choice>;
  readonly session: SessionId;
  readonly view: TableView<View>;
  readonly leave: () => Promise<void>;
}

function Waiting<View, Choice>({ known, session, view: { stake, deadline }, leave }: WaitingProps<View, Choice>) {
  const attempt = useAction();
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
        <h2>{isPrivate(session) ? t("Send this link to your friend") : t("Looking for an opponent…")}</h2>
        {!isPrivate(session) && <p>{t("Or bring somebody by this link:")}</p>}
        <p class="link">
          <a href={link} target="_blank" rel="noopener" data-invitation>
            {link}
          </a>
        </p>
        <div class="actions">
          <button class="primary" onClick={() => attempt.run(share)}>
            {isCopied.value ? t("Copied") : t("Share the link")}
          </button>
          <button onClick={() => attempt.run(leave)}>
            {t("Leave, and take {amount} back", { amount: money(stake) })}
          </button>
        </div>
        <Failure problem={attempt.problem} />
        <p class="muted" role="status">
          {t(
            "The game begins as soon as somebody sits down, also if you are away. If nobody has by {time}, your stake comes back. Each move has an hour: whoever lets it pass can be timed out, and loses.",
            { time: timeOf(deadline) },
          )}
        </p>
      </section>
      <section class="practice" aria-label={t("Practice")}>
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
  const [pot, coins] = [money((2n * stake * BigInt(share ?? 0)) / 10_000n), useStanding().value?.coins];
  const isRead = useSignal(false);
  useEffect(() => void (isPaid && readAgain().then(() => (isRead.value = true))), [isPaid]);
  const title =
    share === undefined
      ? t("This table is over.")
      : share === 5_000
        ? t("A draw. Both have their coins back.")
        : share > 5_000
          ? t("You won the pot of {pot}.", { pot })
          : t("They won this one.");
  return (
    <section class="ending" role="status">
      <h2>{title}</h2>
      <p>
        {isRead.value && coins !== undefined
          ? t("You have {amount} now.", { amount: money(coins) })
          : t("The pot is being paid…")}
      </p>
      <div class="actions">
        <a class="button primary" href={`/play/${slug}`}>
          {t("Play again")}
        </a>
        <a class="button" href="/wallet/cash-out">
          {t("Cash out")}
        </a>
      </div>
      <a href={`/explorer/sessions/${wordToHex(session.opening)}`}>{t("Was this fair? Replay it in the explorer")}</a>
    </section>
  );
}
