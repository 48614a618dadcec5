/** The board. It runs in a sandbox without network or storage, and can have one thing signed: a legal move. */
import { connect } from "cos-gamenet/board";
import "./board.css";

connect((table) => {
  // The state is what the rules' `_write` makes.
  const [turn = 0, stones = 0] = table.state;
  const counts = table.canPlay && turn === table.seat ? [1, 2, 3].filter((count) => count <= stones) : [];
  const take = (count: number) => table.play(Uint8Array.of(count));

  // In practice, a hidden copy of this board plays the other seat.
  if (table.isBot && counts.length > 0) setTimeout(() => take(stones % 4 || 1), 700);

  const pile = document.createElement("p");
  pile.textContent = `${"●".repeat(stones)} ${stones}`;
  const buttons = [1, 2, 3].map((count) => {
    const button = document.createElement("button");
    button.textContent = `Take ${count}`;
    button.disabled = !counts.includes(count);
    button.onclick = () => take(count);
    return button;
  });
  document.body.replaceChildren(pile, ...buttons);
});
