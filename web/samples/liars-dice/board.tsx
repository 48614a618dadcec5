import { useEffect, useState } from "preact/hooks";
import { secretsOf } from "../../../sdk/board/choices";
import {
  FACES,
  liarsDice,
  ownDice,
  type LiarsDiceChoice,
  type LiarsDiceShowdown,
  type LiarsDiceView,
} from "../../../sdk/games/liarsDice";
import { simpleLiarsDice } from "../../../sdk/games/simplePlayers";
import { mount, nameOf, say, type BoardProps } from "../shell/mount";
import "./board.css";

type Props = BoardProps<LiarsDiceView, LiarsDiceChoice>;

/** Pips of each face on a grid of three by three. */
const PIPS = [[4], [0, 8], [0, 4, 8], [0, 2, 6, 8], [0, 2, 4, 6, 8], [0, 2, 3, 5, 6, 8]];

const Die = ({ face, counts }: { readonly face: number | undefined; readonly counts?: boolean }) => (
  <svg
    viewBox="0 0 24 24"
    class={`die ${face === undefined ? "hidden" : counts ? "counts" : ""}`}
    role="img"
    aria-label={`${face ?? say("hidden", "隐藏")}`}
  >
    <rect x="1.5" y="1.5" width="21" height="21" rx="5" />
    {PIPS[(face ?? 0) - 1]?.map((pip) => (
      <circle cx={6.5 + 5.5 * (pip % 3)} cy={6.5 + 5.5 * Math.floor(pip / 3)} r="1.9" />
    ))}
  </svg>
);

interface CupsProps extends Pick<Props, "table"> {
  readonly hands: readonly (readonly (number | undefined)[])[];
  readonly showdown?: LiarsDiceShowdown;
}

const Cups = ({ table, hands, showdown }: CupsProps) => (
  <ul class="cups">
    {hands.map((hand, player) => (
      <li class={`${player === table.seat ? "own" : ""} ${player === showdown?.loser ? "loser" : ""}`}>
        {nameOf(player, table)}
        <span>
          {hand.length === 0
            ? say("out", "出局")
            : hand.map((face) => <Die face={face} counts={face === showdown?.face} />)}
        </span>
      </li>
    ))}
  </ul>
);

function Board(props: Props) {
  const { table, view, seen } = props;
  const [own, setOwn] = useState<readonly number[]>([]);
  const [dismissed, dismiss] = useState("");
  useEffect(() => void ownDice(view, table.seat ?? -1, secretsOf(table)).then((dice) => setOwn(dice ?? [])), [view]);
  const { showdown, bid, round } = view;
  // A player's showdown stays until it is dismissed, a spectator's until the next bid.
  if (showdown && (table.seat === null ? bid === undefined : dismissed !== JSON.stringify(showdown)))
    return <Showdown table={table} showdown={showdown} next={() => dismiss(JSON.stringify(showdown))} />;
  const hands = view.dice.map((count, player) =>
    Array.from({ length: count }, (_, at) => (player === table.seat ? own[at] : undefined)),
  );
  const bids = seen.slice(seen.findLastIndex((each) => each.round !== round || !each.bid) + 1);
  const earlier = [...new Set(bids.map((each) => `${each.bid?.quantity} × ${each.bid?.face}`))].slice(0, -1).reverse();
  const total = view.dice.reduce((sum, count) => sum + count);
  return (
    <div class="liars-dice">
      <Cups table={table} hands={hands} />
      <p class="bid" aria-live="polite">
        {bid ? (
          <>
            {nameOf(bid.bidder, table)}: {bid.quantity} × <Die face={bid.face} />
          </>
        ) : (
          say("No bid yet", "还没有人叫点")
        )}
      </p>
      <p class="bids">
        {say(`${total} dice in play`, `共 ${total} 颗骰子`)}
        {earlier.length > 0 && ` · ${say("earlier bids", "之前")}: ${earlier.join(", ")}`}
      </p>
      {own.length > 0 && <Bidding key={`${round} ${bid?.quantity} ${bid?.face}`} {...props} own={own} total={total} />}
    </div>
  );
}

function Showdown({
  table,
  showdown,
  next,
}: Pick<Props, "table"> & { readonly showdown: LiarsDiceShowdown; next(): void }) {
  const { hands, quantity, face, bidder, loser } = showdown;
  const [found, name] = [hands.flat().filter((die) => die === face).length, nameOf(loser, table)];
  const loses = loser === table.seat ? "You lose a die." : `${name} loses a die.`;
  return (
    <div class="liars-dice">
      <Cups table={table} hands={hands} showdown={showdown} />
      <div role="status">
        <p>
          {say("Challenged bid by ", "被开的叫点，")}
          {nameOf(bidder, table).toLowerCase()}
          {say(": ", "：")}
          {quantity} × <Die face={face} />
        </p>
        <p class="verdict">
          {found < quantity
            ? say(`A bluff: ${found} on the table.`, `只有 ${found} 颗。`)
            : say(`The bid holds: ${found} on the table.`, `确有 ${found} 颗。`)}{" "}
          {say(loses, `${name}失去一颗骰子。`)}
        </p>
      </div>
      {table.seat !== null && table.shares === null && (
        <button class="primary" onClick={next}>
          {say("Next round", "下一轮")}
        </button>
      )}
    </div>
  );
}

/** Begins at the lowest bid for the face of which the player has most. */
function Bidding({
  view: { bid },
  choices,
  choose,
  own,
  total,
}: Props & { readonly own: readonly number[]; readonly total: number }) {
  const count = (of: number): number => own.filter((die) => die === of).length;
  const [face, setFace] = useState<number>(FACES.reduce((best, each) => (count(each) >= count(best) ? each : best)));
  const [typed, setQuantity] = useState(1);
  const min = bid === undefined ? 1 : bid.quantity + Number(face <= bid.face);
  const quantity = Math.min(Math.max(typed, min), total);
  return (
    <>
      <div class="faces" role="group" aria-label={say("Face", "点数")}>
        {FACES.map((each) => (
          <button aria-pressed={face === each} onClick={() => setFace(each)}>
            <Die face={each} />
          </button>
        ))}
      </div>
      <div class="numbers">
        <button
          class="step"
          aria-label={say("Fewer", "减少")}
          disabled={quantity <= min}
          onClick={() => setQuantity(quantity - 1)}
        >
          −
        </button>
        <button
          class="primary"
          disabled={choices.length === 0 || min > total}
          onClick={() => choose({ quantity, face })}
        >
          {say("Bid", "叫")} {quantity} × {face}
        </button>
        <button
          class="step"
          aria-label={say("More", "增加")}
          disabled={quantity >= total}
          onClick={() => setQuantity(quantity + 1)}
        >
          +
        </button>
        <button disabled={!choices.includes("doubt")} onClick={() => choose("doubt")}>
          {say("Liar!", "开")}
        </button>
      </div>
    </>
  );
}

mount(liarsDice, simpleLiarsDice, Board);
