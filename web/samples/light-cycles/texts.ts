import { COUNTDOWN_SECONDS } from "../../../protocol/game/live";
import type { BoardTable } from "../../../sdk/board/connect";
import { LIGHT_CYCLES, type CycleView, type LightCyclesView } from "../../../sdk/games/lightCycles";
import { nameOf, say } from "../shell/mount";
import type { PromptProps } from "../shell/Prompt";
import type { Standing } from "./playback";

/** Everything that the texts depend on. */
export interface Situation extends Standing {
  readonly table: BoardTable;
  readonly view: LightCyclesView;
  readonly seat: number;
}

export const isTouchScreen = (): boolean => matchMedia("(pointer: coarse)").matches;

const roundName = ({ round }: LightCyclesView): string => say(`Round ${round + 1}`, `第 ${round + 1} 回合`);

/** Describes a cycle's place and heading, for a screen reader. */
export function placeOf({ cell: [x, y], heading }: CycleView): string {
  const english = ["up", "right", "down", "left"][heading];
  const chinese = ["上", "右", "下", "左"][heading];
  return say(
    `You start in column ${x + 1} and row ${y + 1} of ${LIGHT_CYCLES.size}, heading ${english}.`,
    `你从第 ${x + 1} 列、第 ${y + 1} 行出发，方向朝${chinese}。场地边长为 ${LIGHT_CYCLES.size} 格。`,
  );
}

/** Says who has won the round or the match. */
export function resultOf({ table, view, seat, points, scorers }: Situation): string {
  const isMatchOver = view.phase === "matchOver";
  const winners = isMatchOver ? scorers.filter((scorer) => points[scorer] === view.pointsToWin) : scorers;
  const [winner = seat] = winners;
  const name = nameOf(winner, table);
  if (winners.length > 1) {
    return isMatchOver ? say("The win is shared", "并列获胜") : say("A tie: each scores a point", "同时撞毁，各得一分");
  }
  if (winner === seat) return isMatchOver ? say("You win!", "你赢了！") : say("You take the round!", "你拿下本回合！");
  return isMatchOver ? say(`${name} wins`, `${name} 获胜`) : say(`${name} takes the round`, `${name} 拿下本回合`);
}

function scoreOf({ table, points }: Situation): string {
  return points.map((count, seat) => `${nameOf(seat, table)} ${count}`).join(" · ");
}

function goalOf({ view: { pointsToWin }, points }: Situation): string {
  if (points.includes(pointsToWin - 1)) return say("Match point", "赛点");
  return say(`The first to ${pointsToWin} points wins.`, `先得 ${pointsToWin} 分者获胜。`);
}

/** Explains the controls in the first round of a player's first match, and the gaps in the second. */
function hintOf({ table, view }: Situation): string | undefined {
  if (table.isFirstGame !== true || view.round > 1) return undefined;
  if (view.round === 1) return say("You can slip through the gaps in a trail.", "你可以从光墙的缺口穿过去。");
  return isTouchScreen()
    ? say("Swipe anywhere to turn. Don’t hit a wall.", "在任意位置滑动即可转向，别撞墙。")
    : say("Turn with the arrow keys or WASD. Don’t hit a wall.", "用方向键或 WASD 转向，别撞墙。");
}

/** Says what is happening. */
export function promptOf(situation: Situation): PromptProps {
  const { table, view, seat, crashed, scorers } = situation;
  const { startsIn = 0 } = table;
  if (scorers.length > 0) return { title: resultOf(situation), detail: scoreOf(situation) };
  if (!table.canPlay) return { title: say("The match has stopped", "比赛已中止") };
  if (startsIn > COUNTDOWN_SECONDS) {
    const detail = say("The match starts without them if they don’t arrive.", "如果对方未能到场，比赛将照常开始。");
    return { title: say("Waiting for the other players", "正在等待其他玩家"), detail };
  }
  const usual = { detail: goalOf(situation), hint: hintOf(situation) };
  if (startsIn > 0) return { ...usual, title: say("Get ready", "准备") };
  if (crashed.includes(seat)) return { title: say("You crashed", "你撞毁了"), detail: usual.detail };
  if (view.steps >= LIGHT_CYCLES.shrinkStart - LIGHT_CYCLES.shrinkSteps) {
    return { title: say("The arena is shrinking", "场地正在缩小"), detail: say("Stay off the edge.", "远离边缘。") };
  }
  return { ...usual, title: roundName(view) };
}

/** Returns the large text in the middle of the arena, if there is one. */
export function bannerOf({ table: { startsIn = 0, canPlay }, view }: Situation): string | undefined {
  if (startsIn > 0) return `${startsIn}`;
  if (!canPlay || view.steps > 1) return undefined;
  return isAboutToStart(view) ? say("Go!", "出发！") : roundName(view);
}

/** Returns true from a third of a second before a round's first step. */
export const isAboutToStart = ({ steps, timer }: LightCyclesView): boolean => steps > 0 || timer <= 10;
