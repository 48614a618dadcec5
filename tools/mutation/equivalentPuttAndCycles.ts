import type { Equivalent } from "./target";

const BALL_STOPS = "the fastest shot has a speed of 2,032 and keeps at most 97.2% per tick, so it stops by tick 119";
const NO_SPEED = "differs only at a speed of 0, where neither bouncing nor moving changes the ball";
const TIMER_IS_UNUSED =
  "`tick` always overwrites the decoded timer before it encodes the world, and `standing` ignores it";

/** Equivalent mutants of the sample games Putt and Light Cycles, by source. */
export const EQUIVALENT_IN_PUTT_AND_CYCLES: Readonly<Record<string, readonly Equivalent[]>> = {
  "game/samples/Putt.sol": [
    [
      "for (uint256 tick = 0; tick < MAX_TICKS; ++tick) {",
      "for (uint256 tick = 1; tick < MAX_TICKS; ++tick) {",
      BALL_STOPS,
    ],
    [
      "for (uint256 tick = 0; tick < MAX_TICKS; ++tick) {",
      "for (uint256 tick = 0; tick <= MAX_TICKS; ++tick) {",
      BALL_STOPS,
    ],
    [
      "int256 front = ball.x + ball.dx + (ball.dx < 0 ? -BALL_RADIUS : BALL_RADIUS);",
      "int256 front = ball.x + ball.dx + (ball.dx <= 0 ? -BALL_RADIUS : BALL_RADIUS);",
      NO_SPEED,
    ],
    [
      "int256 front = ball.x + ball.dx + (ball.dx < 0 ? -BALL_RADIUS : BALL_RADIUS);",
      "int256 front = ball.x + ball.dx + (ball.dx < 1 ? -BALL_RADIUS : BALL_RADIUS);",
      NO_SPEED,
    ],
    [
      "front = ball.y + ball.dy + (ball.dy < 0 ? -BALL_RADIUS : BALL_RADIUS);",
      "front = ball.y + ball.dy + (ball.dy <= 0 ? -BALL_RADIUS : BALL_RADIUS);",
      NO_SPEED,
    ],
    [
      "front = ball.y + ball.dy + (ball.dy < 0 ? -BALL_RADIUS : BALL_RADIUS);",
      "front = ball.y + ball.dy + (ball.dy < 1 ? -BALL_RADIUS : BALL_RADIUS);",
      NO_SPEED,
    ],
  ],
  "game/samples/LightCycles.sol": [
    ["world.timer = uint8(header[0]);", "", TIMER_IS_UNUSED],
    ["world.timer = uint8(header[0]);", "world.timer = uint8(header[1]);", TIMER_IS_UNUSED],
    [
      "if (waiting == 0) return;",
      "if (false) return;",
      "with no turn waiting, the loop is skipped and `turns`, which is always below 16, gets the value that it has",
    ],
    [
      "if (waiting > MAX_WAITING_TURNS) waiting = MAX_WAITING_TURNS;",
      "if (waiting >= MAX_WAITING_TURNS) waiting = MAX_WAITING_TURNS;",
      "assigns the value that it already has",
    ],
  ],
};
