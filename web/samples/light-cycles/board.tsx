import { render } from "preact";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import { COUNTDOWN_SECONDS } from "../../../protocol/game/live";
import { connect, type BoardTable } from "../../../sdk/board/connect";
import {
  KEEP_GOING,
  lightCyclesBot,
  plannedHeading,
  readLightCycles,
  steer,
  type CycleView,
  type Heading,
} from "../../../sdk/games/lightCycles";
import { nameOf, say } from "../shell/mount";
import { Prompt } from "../shell/Prompt";
import { setMuted, useSounds } from "../shell/sound";
import { Arena, fractionOf } from "./arena";
import { lookOf, type Look } from "./looks";
import { standingOf, type Prediction } from "./playback";
import { bannerOf, isAboutToStart, isTouchScreen, placeOf, promptOf, resultOf, type Situation } from "./texts";
import { headingOf, useControls, useHasFocus } from "./useControls";
import "./board.css";

/** How long the last crash and the winner's name stay in view before the host shows the result. */
const ENDING_MS = 1_800;

interface Props {
  readonly table: BoardTable;
  readonly prediction: Prediction;
  readonly seat: number;
  /** The player's own cycle. */
  readonly cycle: CycleView;
}

/** The seat's current input. */
let input = KEEP_GOING;

function setInput(table: BoardTable, value: number): void {
  if (value !== input) table.input(value);
  input = value;
}

/** Returns the style from which the style sheet derives `--color` for the present theme. */
const colorsOf = ({ light, dark }: Look) => ({ "--light": light, "--dark": dark });

/** Draws the arena on every animation frame, and returns the reference to give to its canvas. */
function useArena({ prediction, seat }: Props) {
  const canvas = useRef<HTMLCanvasElement>(null);
  const arena = useRef<Arena>(undefined);
  useLayoutEffect(() => {
    const context = canvas.current?.getContext("2d");
    if (context) arena.current = new Arena(context, prediction, seat);
  }, [prediction.view.round]);
  useLayoutEffect(() => arena.current?.update(prediction), [prediction]);
  useLayoutEffect(() => {
    let frame = requestAnimationFrame(function draw(now) {
      arena.current?.draw(now);
      frame = requestAnimationFrame(draw);
    });
    return () => cancelAnimationFrame(frame);
  }, []);
  return canvas;
}

function useMatchSounds({ table: { startsIn = 0 }, view, seat, crashed, scorers }: Situation): void {
  useSounds(startsIn <= COUNTDOWN_SECONDS && startsIn, { beep: 0 });
  useSounds(startsIn === 0 && view.steps <= 1 && isAboutToStart(view), { shout: 0 });
  useSounds(input, { card: 0 });
  useSounds(crashed.length, { crash: 0 });
  useSounds(scorers.length > 0, scorers.includes(seat) ? { coins: 350 } : { setback: 350 });
}

function Scores({ table, view, seat, points, crashed, scorers }: Situation) {
  return (
    <ul class="scores">
      {points.map((count, player) => {
        const look = lookOf(player, seat);
        const classes = [player === seat && "own", crashed.includes(player) && !scorers.includes(player) && "out"];
        return (
          <li key={player} class={classes.filter(Boolean).join(" ")} style={colorsOf(look)}>
            <svg viewBox="-1.3 -1.3 2.6 2.6" aria-hidden="true">
              <path d={look.emblem} />
            </svg>
            <bdi>{nameOf(player, table)}</bdi>
            <span
              role="img"
              aria-label={say(`${count} of ${view.pointsToWin} points`, `${count} 分，${view.pointsToWin} 分获胜`)}
            >
              {Array.from({ length: view.pointsToWin }, (_, point) => (
                <i key={point} class={point < count ? "won" : ""} />
              ))}
            </span>
          </li>
        );
      })}
    </ul>
  );
}

/** Announces who scored, in the half of the arena that is away from the last crash. */
function Result(situation: Situation) {
  const { view, seat, scorers } = situation;
  const [scorer = seat] = scorers;
  const [, crashY = 0] = view.cycles.find(({ crashedAt }) => crashedAt === view.steps)?.cell ?? [];
  const style = {
    ...(scorers.length === 1 ? colorsOf(lookOf(scorer, seat)) : { "--color": "var(--ink)" }),
    top: fractionOf(crashY) < 0.5 ? "22%" : "-22%",
  };
  return (
    <strong class="banner result" style={style}>
      {resultOf(situation)}
    </strong>
  );
}

function Board(props: Props) {
  const { table, prediction, seat, cycle } = props;
  const { view, isPaused } = prediction;
  const situation: Situation = { ...standingOf(prediction), table, view, seat };
  const canvas = useArena(props);
  useMatchSounds(situation);

  const scene = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const takeKeys = (): void => scene.current?.focus({ preventScroll: true });
    if (document.hasFocus()) takeKeys();
    // When the host gives the focus back to this frame, no element in it has the focus.
    addEventListener("focus", takeKeys);
    return () => removeEventListener("focus", takeKeys);
  }, []);
  const lacksKeys = !useHasFocus() && table.canPlay && !isTouchScreen();

  const [left, top] = cycle.cell.map(fractionOf) as [number, number];
  const turn = (heading: Heading): void => {
    // A crash that is only predicted must not cost the player a turn.
    const isOut = situation.scorers.length > 0 || situation.crashed.includes(seat);
    if (!isOut && !isPaused && isAboutToStart(view)) setInput(table, steer(input, cycle, heading));
  };
  const turnToward = (x: number, y: number): void => {
    const box = canvas.current?.getBoundingClientRect();
    if (box === undefined) return;
    const isVertical = plannedHeading(input, cycle) % 2 === 0;
    turn(isVertical ? headingOf(x - box.x - left * box.width, 0) : headingOf(0, y - box.y - top * box.height));
  };
  const controls = useControls({ turn, turnToward });

  const prompt = promptOf(situation);
  const banner = bannerOf(situation);
  const isLinedUp = view.steps === 0;
  return (
    <div
      ref={scene}
      class="cycles"
      style={colorsOf(lookOf(seat, seat))}
      role="application"
      tabIndex={0}
      aria-label={say("Light cycles. Turn with the arrow keys or WASD.", "光轨飞车。用方向键或 WASD 转向。")}
      {...controls}
    >
      <Scores {...situation} />
      <div class="arena" aria-hidden="true">
        <canvas ref={canvas} />
        {(isLinedUp || isPaused) && (
          <b class={cycle.heading === 0 ? "you below" : "you"} style={{ left: `${100 * left}%`, top: `${100 * top}%` }}>
            {say("You", "你")}
          </b>
        )}
        {banner && (
          <strong key={banner} class={isPaused ? "banner count" : "banner"}>
            {banner}
          </strong>
        )}
        {situation.scorers.length > 0 && <Result {...situation} />}
      </div>
      <Prompt
        {...prompt}
        hint={lacksKeys ? say("Click here to steer with the keyboard.", "点击此处即可用键盘转向。") : prompt.hint}
      />
      <p class="spoken" aria-live="polite">
        {isLinedUp && placeOf(cycle)}
      </p>
    </div>
  );
}

connect((table) => {
  const { tick = 0, confirmedTick = 0, startsIn = 0 } = table;
  const seat = table.seat ?? 0;
  const view = readLightCycles(table.state);
  if (table.isBot) return setInput(table, lightCyclesBot(view, seat, input));

  const cycle = view.cycles[seat];
  if (cycle === undefined) return;
  document.documentElement.lang = table.language;
  setMuted(table.isMuted === true);
  if (table.shares !== null) {
    void table.summarize({ scores: view.cycles.map(({ points }) => points), animationMs: ENDING_MS });
  }
  const prediction = { view, unconfirmedTicks: tick - confirmedTick, isPaused: startsIn > 0 };
  render(<Board table={table} prediction={prediction} seat={seat} cycle={cycle} />, document.body);
});
