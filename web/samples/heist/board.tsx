import { useLayoutEffect, useMemo, useRef } from "preact/hooks";
import type { BoardTable } from "../../../sdk/board/connect";
import { CREWS, heist, type HeistChoice, type HeistPlayer, type HeistView } from "../../../sdk/games/heist";
import { simpleHeist } from "../../../sdk/games/simplePlayers";
import { mount, nameOf, say, type BoardProps } from "../shell/mount";
import { aim, useIsRecent } from "../shell/motion";
import { Prompt } from "../shell/Prompt";
import { useSounds } from "../shell/sound";
import { Mask, Safe, Thief } from "./art";
import { GOAL, choicePrompt, coins, revealPrompt, roundOf, takerOf, type Side, type Sides } from "./texts";
import "./board.css";

type Props = BoardProps<HeistView, HeistChoice>;

/** The note is the commitment, then the thief's place, then the salt. */
const PLACE_AT = 32;
/** When the parts of a reveal happen, in milliseconds. The animations in `board.css` follow the same times. */
const REVEAL_MS = { door: 550, coins: 850, score: 1_350, end: 2_000 } as const;

const strengthsOf = ({ crew }: HeistPlayer): readonly number[] => CREWS[crew] ?? [];

function sidesOf({ players }: HeistView, table: BoardTable): Sides {
  const sideAt = (seat: number): Side => ({ ...(players[seat] as HeistPlayer), seat });
  return table.seat === 1 ? [sideAt(1), sideAt(0)] : [sideAt(0), sideAt(1)];
}

function Board(props: Props) {
  const { table, view, seen } = props;
  const round = roundOf(view);
  const sides = sidesOf(view, table);
  const [near, far] = sides;
  // A round is revealed only if the board has just seen it being played, not after a reload or a jump in a replay.
  const played = useMemo(() => seen.slice(-2).find((each) => roundOf(each) === round - 1), [round]);
  const isRevealing = useIsRecent(played, REVEAL_MS.end);
  const isCounting = useIsRecent(played, REVEAL_MS.score);
  const showsDuel = isRevealing || (table.shares !== null && view.late.length === 0);
  const taker = takerOf(sides);
  const scored = sidesOf(isCounting && played ? played : view, table);
  const sent = near.commitment === undefined ? undefined : table.note?.[PLACE_AT];
  useSounds(sent !== undefined, { card: 0 });
  const isSetback = taker === undefined || (taker === far && table.seat !== null);
  useSounds(played, { card: 0, latch: REVEAL_MS.door, [isSetback ? "setback" : "coins"]: REVEAL_MS.coins });
  const outcomeOf = (side: Side): string => (taker === undefined ? "tied" : taker === side ? "won" : "lost");
  return (
    <div class="scene heist">
      <div class="side far">
        <Purse table={table} side={scored[1]} />
        <Crew table={table} side={far} />
      </div>
      <div class="vault" aria-hidden="true">
        {showsDuel ? (
          <div key={`duel ${round}`} class={isRevealing ? "duel revealed moving" : "duel revealed"}>
            <Slot side="near" strength={near.last} outcome={outcomeOf(near)} />
            <div class={taker ? "safe cracked" : "safe jammed"}>
              <Safe loot={played?.loot ?? (taker ? 0 : view.loot)} />
              {isRevealing && taker && <Loot count={played?.loot ?? 0} to={taker === near ? "near" : "far"} />}
            </div>
            <Slot side="far" strength={far.last} outcome={outcomeOf(far)} />
          </div>
        ) : (
          <div key={round} class="duel">
            <Slot side="near" isSent={Boolean(near.commitment)} strength={strengthsOf(near)[sent ?? -1]} />
            <div class="safe">
              <Safe loot={view.loot} />
            </div>
            <Slot side="far" isSent={Boolean(far.commitment)} />
          </div>
        )}
      </div>
      <LaterSafes values={(isRevealing && played ? played : view).safes} />
      <Prompt {...(showsDuel ? revealPrompt(table, sides, played?.loot) : choicePrompt(table, view, sides))} />
      <div class="side near">
        {table.seat === null ? (
          <Crew table={table} side={near} />
        ) : (
          <Hand {...props} choices={isRevealing ? [] : props.choices} side={near} sent={sent} />
        )}
        <Purse table={table} side={scored[0]} />
      </div>
    </div>
  );
}

/** A player's coins, and how far they are from winning. */
const Purse = ({ table, side: { seat, score } }: { readonly table: BoardTable; readonly side: Side }) => (
  <div class="purse" role="img" aria-label={`${nameOf(seat, table)}: ${coins(score)}`}>
    <span>{nameOf(seat, table)}</span>
    <div class="track">
      <div style={{ width: `${100 * Math.min(1, score / GOAL)}%` }} />
    </div>
    <i class="coin" />
    <b key={score}>{score}</b>
    <small>/{GOAL}</small>
  </div>
);

/** The thieves that another player has left. */
function Crew({ table, side }: { readonly table: BoardTable; readonly side: Side }) {
  const name = nameOf(side.seat, table);
  const left = side.thieves.map((place) => strengthsOf(side)[place]).join(", ");
  return (
    <div class="crew" role="img" aria-label={say(`${name}, thieves left: ${left}`, `${name}剩余的盗贼：${left}`)}>
      {strengthsOf(side).map((strength, place) =>
        side.thieves.includes(place) ? <b class="card">{strength}</b> : <b class="card gone" />,
      )}
    </div>
  );
}

/** The player's cards. A used card stays a button, so that the keyboard focus is not lost. */
function Hand({ table, view, choices, choose, side, sent }: Props & { side: Side; sent: number | undefined }) {
  const isInviting = table.isFirstGame && roundOf(view) === 0 && choices.length > 0;
  return (
    <div class={isInviting ? "hand inviting" : "hand"} role="group" aria-label={say("Your thieves", "你的盗贼")}>
      {strengthsOf(side).map((strength, place) => {
        const isGone = place === sent || !side.thieves.includes(place);
        return (
          <button
            class={`card ${isGone ? "gone" : ""} ${place === sent ? "sent" : ""}`}
            style={{ "--place": place }}
            aria-label={
              isGone ? say(`${strength}, sent`, `${strength}，已派出`) : say(`Send ${strength}`, `派出 ${strength}`)
            }
            aria-disabled={!choices.includes(place)}
            onClick={() => choices.includes(place) && choose(place)}
          >
            {!isGone && <Thief strength={strength} />}
          </button>
        );
      })}
    </div>
  );
}

interface SlotProps {
  readonly side: "near" | "far";
  readonly isSent?: boolean;
  /** Undefined while the card lies face down. */
  readonly strength?: number | undefined;
  readonly outcome?: string;
}

/** The place next to the safe where a player's card for this round lies. */
function Slot({ side, isSent = true, strength, outcome = "" }: SlotProps) {
  const slot = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => aim(slot.current, `.side.${side} :is(.sent, .crew)`), [isSent]);
  return (
    <div class={`slot ${side} ${outcome}`} ref={slot}>
      {isSent && (
        <div class={strength === undefined ? "played face-down" : "played"}>
          <div class="card">{strength !== undefined && <Thief strength={strength} />}</div>
          <div class="card back">
            <Mask />
          </div>
        </div>
      )}
    </div>
  );
}

/** The coins that fly from the safe to a purse. */
function Loot({ count, to }: { readonly count: number; readonly to: SlotProps["side"] }) {
  const origin = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => aim(origin.current, `.side.${to} .coin`), []);
  return (
    <div class="loot" ref={origin}>
      {Array.from({ length: count }, (_, at) => (
        <i class="coin" style={{ "--late": at / count, "--spread": ((at * Math.SQRT2) % 1) - 0.5 }} />
      ))}
    </div>
  );
}

const LaterSafes = ({ values }: { readonly values: readonly number[] }) => (
  <p key={values.length} class="later">
    {values.length === 0 ? say("Last safe", "最后一个保险箱") : say("Still to come", "剩余保险箱")}{" "}
    {values.map((value) => (
      <b key={value}>{value} </b>
    ))}
  </p>
);

// The score does not decide a game that ends by a resignation or a timeout.
mount(heist, simpleHeist, Board, ({ players, late }) =>
  late.length === 0 ? { scores: players.map(({ score }) => score), animationMs: REVEAL_MS.end + 300 } : {},
);
