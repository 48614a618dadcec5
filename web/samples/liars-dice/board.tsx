import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { secretsOf } from "../../../sdk/board/choices";
import type { BoardTable } from "../../../sdk/board/connect";
import {
  liarsDice,
  ownDice,
  type LiarsDiceChoice,
  type LiarsDiceShowdown,
  type LiarsDiceView,
} from "../../../sdk/games/liarsDice";
import { simpleLiarsDice } from "../../../sdk/games/simplePlayers";
import { mount, nameOf, say, type BoardProps } from "../shell/mount";
import { useIsRecent } from "../shell/motion";
import { Prompt } from "../shell/Prompt";
import { useSounds } from "../shell/sound";
import { Cup, Die } from "./art";
import { Action, Bidding } from "./Bidding";
import { biddingPrompt, challengePrompt, showdownPrompt } from "./texts";
import "./board.css";

type Props = BoardProps<LiarsDiceView, LiarsDiceChoice>;

/** How long the call of "Liar!" stands before the cups are lifted. */
const CALL_MS = 800;
/** How long the dice roll. The buttons ignore taps meanwhile, because they replace the "Next round" button. */
const ROLL_MS = 600;
/** How long the last showdown stays in view before the host shows the result. */
const LAST_SHOWDOWN_MS = 3_600;

/** Returns the last showdown, unless a player has resigned or timed out since. */
function lastShowdown({ showdown, dice }: LiarsDiceView): LiarsDiceShowdown | undefined {
  const fits = showdown?.hands.every((hand, at) => dice[at] === hand.length - Number(at === showdown.loser));
  return fits ? showdown : undefined;
}

/** Returns the player who challenged, which is the next one with dice after the bidder. */
const challengerOf = ({ hands, bidder }: LiarsDiceShowdown): number =>
  hands.map((_, at) => (bidder + 1 + at) % hands.length).find((player) => hands[player]?.length) ?? bidder;

/**
 * Returns the showdown to display. A player sees it until they dismiss it. A spectator, a replay and a player who is
 * out have nothing to decide, so they see it until the next bid.
 */
function useShowdown({ table, view, seen }: Props) {
  const last = lastShowdown(view);
  const key = last && JSON.stringify(last);
  // After a reload in the middle of a round, the previous round's showdown is old news.
  const [dismissed, setDismissed] = useState(view.bid && key);
  const isPlaying = table.note !== null && Boolean(view.dice[table.seat ?? -1]);
  const isShown = view.phase === "over" || (isPlaying ? dismissed !== key : view.bid === undefined);
  const event = isShown && seen[0] !== undefined && JSON.stringify(seen[0].showdown) !== key ? key : undefined;
  const isCalling = useIsRecent(event, CALL_MS);
  useSounds(event, { shout: 0, [last?.loser === table.seat ? "setback" : "coins"]: CALL_MS + 300 });
  return { showdown: isShown ? last : undefined, isCalling, isPlaying, dismiss: () => setDismissed(key) };
}

/** Returns the player's dice of this round. They stay known while the round's showdown is being settled. */
function useOwnDice({ table, view }: Props): readonly number[] {
  const [own, setOwn] = useState({ round: -1, dice: [] as readonly number[] });
  useEffect(() => {
    void ownDice(view, table.seat ?? -1, secretsOf(table)).then((dice) => dice && setOwn({ round: view.round, dice }));
  }, [view]);
  return own.round === view.round && table.note !== null ? own.dice : [];
}

function Board(props: Props) {
  const { table, view } = props;
  const { showdown, isCalling, isPlaying, dismiss } = useShowdown(props);
  const own = useOwnDice(props);
  const bid = showdown ?? view.bid;
  // The roll must not wait for `own`, which is computed later. The buttons would be enabled for a moment before it.
  const roll = showdown === undefined && isPlaying && view.phase === "bid" ? `round ${view.round}` : undefined;
  const isRolling = useIsRecent(roll, ROLL_MS);
  useSounds(roll, { rattle: 0 });
  useSounds(!showdown && bid && `${bid.quantity} ${bid.face}`, { knock: 0 });
  const seats = view.dice.map((count, player) => {
    const known = player === table.seat ? own : [];
    const hand = showdown?.hands[player] ?? Array.from({ length: count }, (_, at) => known[at]);
    const isOpen = showdown ? !isCalling || player === table.seat : known.length > 0;
    const isLoser = !isCalling && player === showdown?.loser;
    const isDue = !showdown && view.phase === "bid" && view.turn === player;
    return (
      <Seat
        // The player's own row has another width in each of these states, so it is replaced instead of rearranged.
        key={player === table.seat ? `${hand.length} ${isOpen} ${isLoser}` : player}
        table={table}
        player={player}
        hand={hand}
        isOpen={isOpen}
        isLoser={isLoser}
        isDue={isDue}
        face={bid?.face}
      />
    );
  });
  // The opponents sit in the order in which they bid after the player.
  const others = [...seats.slice((table.seat ?? -1) + 1), ...seats.slice(0, table.seat ?? 0)];
  const verdict =
    showdown && (isCalling ? challengePrompt(table, challengerOf(showdown)) : showdownPrompt(table, showdown));
  const isShaking = !showdown && (isRolling || view.phase === "commit" || view.phase === "mix");
  return (
    <div class={`scene liars-dice ${isShaking ? "shaking" : ""}`}>
      <ul class="cups others">{others}</ul>
      <CurrentBid {...props} bid={bid} isCalled={isCalling || view.phase === "show"} />
      <Prompt {...(verdict ?? biddingPrompt(table, view))} />
      {table.seat !== null && <ul class="cups own">{seats[table.seat]}</ul>}
      {table.seat !== null && (
        <Tray mode={!isPlaying ? "empty" : showdown ? "showdown" : "bidding"}>
          {!isPlaying || table.shares !== null ? null : showdown ? (
            <Action class="raise next" run={!isCalling && dismiss}>
              {say("Next round", "下一轮")}
            </Action>
          ) : (
            <Bidding {...props} own={own} choices={isRolling ? [] : props.choices} />
          )}
        </Tray>
      )}
    </div>
  );
}

interface SeatProps {
  readonly table: BoardTable;
  readonly player: number;
  readonly hand: readonly (number | undefined)[];
  /** The face of the current bid. */
  readonly face: number | undefined;
  readonly isOpen: boolean;
  readonly isLoser: boolean;
  readonly isDue: boolean;
}

const Seat = ({ table, player, hand, face, isOpen, isLoser, isDue }: SeatProps) => (
  <li
    class={Object.entries({ open: isOpen, loser: isLoser, due: isDue })
      .flatMap(([name, is]) => (is ? name : []))
      .join(" ")}
  >
    <span class="name">
      {nameOf(player, table)}
      {hand.length === 0 ? say(" (out)", "（出局）") : isLoser && " −1"}
    </span>
    <div class="mat">
      {[...hand].sort().map((die, place) => (
        <Die face={isOpen ? die : undefined} counts={die === face} place={place} />
      ))}
      {hand.length > 0 && <Cup count={hand.length} />}
    </div>
  </li>
);

/** The bid in the middle of the table, next to the earlier bids of this round. */
function CurrentBid({ table, view, seen, bid, isCalled }: Props & { bid: LiarsDiceView["bid"]; isCalled: boolean }) {
  const round = seen.slice(seen.findLastIndex((each) => each.round !== view.round || !each.bid) + 1);
  const rank = (each: typeof bid): number => 10 * (each?.quantity ?? 0) + (each?.face ?? 0);
  const lower = round.flatMap((each) => (each.bid && bid === view.bid && rank(each.bid) < rank(bid) ? each.bid : []));
  const earlier = [...new Map(lower.map((each) => [rank(each), each])).values()].sort((a, b) => rank(a) - rank(b));
  return (
    <div class="middle">
      <ol class="earlier" aria-label={say("Earlier bids", "之前的叫点")}>
        {earlier.slice(-3).map(({ quantity, face }) => (
          <li>
            {quantity} × <Die face={face} />
          </li>
        ))}
      </ol>
      {bid ? (
        <p key={rank(bid)} class={bid.bidder === table.seat ? "bid mine" : "bid"}>
          <small>{nameOf(bid.bidder, table)}</small> {bid.quantity} × <Die face={bid.face} />
        </p>
      ) : (
        <p class="bid empty">{say("No bid yet", "还没有人叫点")}</p>
      )}
      {isCalled && (
        <b class="call" aria-hidden="true">
          {say("Liar!", "开！")}
        </b>
      )}
    </div>
  );
}

/**
 * Holds the player's buttons, and keeps their space while there are none. When they are replaced, the keyboard focus
 * moves on to the new ones.
 */
function Tray({ mode, children }: { readonly mode: string; readonly children: ComponentChildren }) {
  const tray = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (document.hasFocus() && document.activeElement === document.body) {
      tray.current?.querySelector<HTMLElement>(".next, [aria-pressed=true]")?.focus({ preventScroll: true });
    }
  }, [mode]);
  return (
    <div class="tray" ref={tray}>
      {children}
    </div>
  );
}

mount(liarsDice, simpleLiarsDice, Board, (view) => ({
  scores: view.dice,
  animationMs: lastShowdown(view) ? LAST_SHOWDOWN_MS : 0,
}));
