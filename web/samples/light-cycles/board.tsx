import "../shell/board.css";
import { connect } from "../../../sdk/board/connect";
import { KEEP_GOING, LIGHT_CYCLES, lightCyclesBot, readLightCycles, steer } from "../../../sdk/games/lightCycles";
import type { Heading } from "../../../sdk/games/lightCycles";

const KEYS = ["ArrowUp", "ArrowRight", "ArrowDown", "ArrowLeft"];
const COLORS = ["#2ee6d6", "#ff8a3d", "#c792ff", "#f7e048"];
const canvas = document.createElement("canvas");
canvas.width = LIGHT_CYCLES.size;
canvas.height = LIGHT_CYCLES.size;
canvas.style.cssText = "width: 90vmin; background: #101826; image-rendering: pixelated";
let input = KEEP_GOING;

connect((table) => {
  const view = readLightCycles(table.state);
  const seat = table.seat ?? 0;
  if (table.isBot) {
    input = lightCyclesBot(view, seat, input);
    return table.input(input);
  }
  if (!canvas.isConnected) document.body.append(canvas);
  window.onkeydown = ({ key }) => {
    const cycle = view.cycles[seat];
    if (cycle === undefined || !KEYS.includes(key)) return;
    input = steer(input, cycle, KEYS.indexOf(key) as Heading);
    table.input(input);
  };
  if (table.shares !== null) void table.summarize({ scores: view.cycles.map(({ points }) => points) });
  const context = canvas.getContext("2d");
  if (context === null) return;
  context.clearRect(0, 0, canvas.width, canvas.height);
  for (const [player, { trail }] of view.cycles.entries()) {
    context.fillStyle = COLORS[player] ?? "#fff";
    for (const cell of trail) if (view.hasWall(cell)) context.fillRect(...cell, 1, 1);
  }
});
