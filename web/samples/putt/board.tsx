import { render } from "preact";
import { useEffect, useMemo, useState } from "preact/hooks";
import { connect, type BoardTable } from "../../../sdk/board/connect";
import {
  NEXT_HOLE,
  PARS,
  PUTT,
  readPutt,
  shotOf,
  strokesOfHole,
  type Point,
  type PuttView,
} from "../../../sdk/games/putt";
import { say } from "../shell/mount";
import { setMuted, useSounds } from "../shell/sound";
import { Arrow, Coin, Course, at } from "./art";
import { useAim } from "./useAim";
import "./board.css";

const TICK_MS = 1_000 / 60;
/** How long a hole's result stays in view before the next hole begins. */
const RESULT_MS = 1_300;

interface Props {
  readonly table: BoardTable;
  readonly view: PuttView;
  /** The state before the last move, if the board was showing it. Only then is the shot animated. */
  readonly before: PuttView | undefined;
  /** The strokes of each hole, or 0 if its result is not known yet. */
  readonly results: Uint8Array;
}

/** Returns how many ticks of the last shot have been shown. With reduced motion, its whole trail appears at once. */
function useTicks({ view: { path, moves }, before }: Props): number {
  const isAnimated = before !== undefined && !matchMedia("(prefers-reduced-motion: reduce)").matches;
  const startedAt = useMemo(() => performance.now(), [moves]);
  const [, redraw] = useState(0);
  const ticks = isAnimated ? Math.min(path.length, Math.floor((performance.now() - startedAt) / TICK_MS)) : path.length;
  useEffect(() => {
    if (ticks === path.length) return undefined;
    let frame = requestAnimationFrame(function draw(now) {
      redraw(now);
      frame = requestAnimationFrame(draw);
    });
    return () => cancelAnimationFrame(frame);
  }, [moves, ticks === path.length]);
  return ticks;
}

/** Compares a number of strokes with par, such as "1 under par". */
function parText(strokes: number, par: number): string {
  const gap = Math.abs(strokes - par);
  if (gap === 0) return say("Par", "标准杆");
  return strokes < par
    ? say(`${gap} under par`, `低于标准杆 ${gap} 杆`)
    : say(`${gap} over par`, `高于标准杆 ${gap} 杆`);
}

function messageOf({ hole, phase, strokes }: PuttView): string {
  if (phase === "splashed") return say("Splash! That costs a stroke.", "落水了！罚一杆。");
  if (phase === "missed") return say("Out of strokes", "杆数用完了");
  if (phase !== "sunk") return "";
  const title = strokes === 1 ? say("Hole in one!", "一杆进洞！") : parText(strokes, PARS[hole] ?? 0);
  return `${title} · +${100 * (PUTT.maxStrokes + 1 - strokes)}`;
}

/** Describes where the cup is, for a screen reader. */
function directionsOf({ ball, cup }: PuttView): string {
  const right = (cup[0] - ball[0]).toFixed(1);
  const up = (ball[1] - cup[1]).toFixed(1);
  return say(
    `Course. The cup is ${up} tiles up and ${right} to the right. Aim with the arrow keys, and press Space.`,
    `球场。球洞在上方 ${up} 格、右侧 ${right} 格。用方向键瞄准，按空格键击球。`,
  );
}

/** Returns the coins and the points to show while the ball is rolling along `trail`. */
function progressOf(before: PuttView, view: PuttView, trail: readonly Point[]) {
  const isNear =
    (coin: Point) =>
    ([x, y]: Point) =>
      Math.hypot(x - coin[0], y - coin[1]) < 0.5;
  const coins = before.coins.filter((coin) => view.coins.some(isNear(coin)) || !trail.some(isNear(coin)));
  const points = before.points + PUTT.coinPoints * (before.coins.length - coins.length);
  return { coins, points, strokes: before.strokes + 1, ball: trail.at(-1) ?? before.ball };
}

function Board(props: Props) {
  const { table, view, before, results } = props;
  const trail = view.path.slice(0, useTicks(props));
  const isRolling = trail.length < view.path.length;
  const { coins, points, strokes, ball } = isRolling && before ? progressOf(before, view, trail) : view;
  const isSunk = !isRolling && view.phase === "sunk";
  const message = isRolling ? "" : messageOf(view);
  const isHoleOver = isSunk || (!isRolling && view.phase === "missed");
  const canShoot = table.canPlay && !isRolling && !isHoleOver;
  const { aim, handlers } = useAim(canShoot && (({ angle, power }) => void table.play(shotOf(angle, power))));
  useEffect(() => {
    const timer =
      isHoleOver && table.canPlay ? setTimeout(() => table.play(NEXT_HOLE, { note: results }), RESULT_MS) : undefined;
    return () => clearTimeout(timer);
  }, [isHoleOver, table.canPlay]);
  useSounds(before && view.path.length > 0 && view.moves, { knock: 0 });
  useSounds(before && points > before.points && points, { coins: 0 });
  useSounds(before && !isSunk && message && view.moves, { setback: 0 });
  const course = useMemo(() => <Course {...view} />, [view.hole]);
  const hint = canShoot && view.moves === 0 && !aim && say("Pull back, then let go", "向后拖动，松手击球");
  return (
    <div
      class="putt"
      role="application"
      tabIndex={0}
      aria-label={directionsOf(view)}
      aria-disabled={!canShoot}
      {...handlers}
    >
      <dl>
        <Figure label={say("Hole", "球洞")} value={`${view.hole + 1}/${PUTT.holes}`} />
        <Figure label={say("Score", "得分")} value={`${points}`} />
        <Figure label={say("Strokes", "杆数")} value={`${Math.min(strokes, PUTT.maxStrokes)}/${PUTT.maxStrokes}`} />
      </dl>
      <ol class="scorecard" aria-label={say("Strokes per hole", "每洞杆数")}>
        {PARS.map((par, hole) => (
          <HoleResult
            key={hole}
            par={par}
            strokes={hole < view.hole || (hole === view.hole && isHoleOver) ? (results[hole] ?? 0) : 0}
            isCurrent={hole === view.hole}
          />
        ))}
      </ol>
      <svg key={view.hole} viewBox={`-0.3 -0.3 ${PUTT.columns + 0.6} ${PUTT.rows + 0.6}`} aria-hidden="true">
        {course}
        <polyline class="trail" points={trail.join(" ")} />
        {coins.map((place) => (
          <Coin key={`${place}`} place={place} />
        ))}
        <g transform={at(isSunk ? view.cup : ball)}>
          {aim && <Arrow {...aim} />}
          {canShoot && <circle class="ready" r="0.42" />}
          <circle class={isSunk ? "ball sunk" : "ball"} r="0.2" />
        </g>
      </svg>
      <p role="status">{(hint || (!aim && message)) && <b key={view.moves}>{hint || message}</b>}</p>
    </div>
  );
}

const Figure = ({ label, value }: Readonly<Record<"label" | "value", string>>) => (
  <div>
    <dt>{label}</dt>
    <dd>{value}</dd>
  </div>
);

interface HoleResultProps {
  readonly par: number;
  /** It is 0 until the hole is over. */
  readonly strokes: number;
  readonly isCurrent: boolean;
}

const HoleResult = ({ par, strokes, isCurrent }: HoleResultProps) => (
  <li aria-current={isCurrent} class={strokes > 0 && strokes <= par ? "made" : undefined}>
    <small>{say(`Par ${par}`, `标准 ${par}`)}</small> <strong>{strokes || "–"}</strong>
  </li>
);

/** A state has only the current hole. The host keeps the earlier results as a note, in case the board is reloaded. */
const results = new Uint8Array(PUTT.holes);
let before: PuttView | undefined;
let last: PuttView | undefined;
connect((table) => {
  const view = readPutt(table.state);
  if (view.moves !== last?.moves) before = view.moves - 1 === last?.moves ? last : undefined;
  last = view;
  document.documentElement.lang = table.language;
  setMuted(table.isMuted === true);
  if (table.canPlay && view.moves === 0) results.fill(0);
  if (table.note !== null) results.set(table.note);
  // A replay can step back into a hole, and then jump past its end.
  results[view.hole] = strokesOfHole(view) ?? results[view.hole] ?? 0;
  if (table.shares !== null) {
    const rounds = PARS.map((par, hole) => ({ par, attempts: results[hole] || PUTT.maxStrokes + 1 }));
    void table.summarize({ rounds, animationMs: view.path.length * TICK_MS + RESULT_MS });
  }
  render(<Board table={table} view={view} before={before} results={results} />, document.body);
});
