/** The board. It animates the game in real time, and sends the player's inputs to the rules as moves. */
import { connect } from "cos-gamenet/board";
import "./board.css";

const ROUNDS = 5;
const TRACK = 100;
const add = <Tag extends keyof HTMLElementTagNameMap>(tag: Tag) =>
  document.body.appendChild(document.createElement(tag));
const status = add("p");
const canvas = add("canvas");
const button = add("button");
const pen = canvas.getContext("2d")!;
canvas.style.width = "100%";
button.textContent = "Stop";
let frame = 0;

connect((table) => {
  const [round = 0, points = 0] = table.state;
  status.textContent = round === ROUNDS ? `${points} points` : `Round ${round + 1}: ${points} points`;
  button.disabled = !table.canPlay;
  const draw = (now: number) => {
    // The marker gets faster in each round.
    const tick = Math.floor(now / (20 - 3 * round)) % (2 * TRACK);
    button.onclick = () => table.play(Uint8Array.of(tick));
    pen.clearRect(0, 0, 300, 150);
    pen.fillStyle = "seagreen";
    pen.fillRect(3 * ((table.state[2 + round] ?? 0) % TRACK) - 10, 50, 20, 50);
    if (!table.canPlay) return;
    pen.fillStyle = "tomato";
    pen.fillRect(3 * Math.abs(tick - TRACK) - 2, 30, 4, 90);
    frame = requestAnimationFrame(draw);
  };
  cancelAnimationFrame(frame);
  draw(performance.now());
});
