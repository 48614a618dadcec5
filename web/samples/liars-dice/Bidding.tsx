import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { FACES, type LiarsDiceChoice, type LiarsDiceView } from "../../../sdk/games/liarsDice";
import { say, type BoardProps } from "../shell/mount";
import { Die } from "./art";
import { totalOf } from "./texts";

interface BiddingProps extends Pick<BoardProps<LiarsDiceView, LiarsDiceChoice>, "view" | "choices" | "choose"> {
  /** The player's dice. */
  readonly own: readonly number[];
}

/** A button that keeps the keyboard focus while it is disabled. */
export const Action = ({
  run,
  ...rest
}: Readonly<{ run: (() => void) | false; class: string; "aria-label"?: string; children: ComponentChildren }>) => (
  <button {...rest} aria-disabled={!run} onClick={() => run && run()} />
);

/** The controls for a bid or a challenge. They suggest the raise that needs the fewest dice of other players. */
export function Bidding({ view, choices, choose, own }: BiddingProps) {
  const { bid, round } = view;
  const total = totalOf(view);
  const moment = `${round} ${bid?.quantity} ${bid?.face}`;
  const [draft, setDraft] = useState({ moment: "", face: 1, quantity: 1 });
  const minOf = (of: number): number => (bid === undefined ? 1 : bid.quantity + Number(of <= bid.face));
  const held = (of: number): number => own.filter((die) => die === of).length;
  const margin = (of: number): number => held(of) - minOf(of);
  const possible = FACES.filter((each) => minOf(each) <= total);
  const suggested = possible.reduce<number>(
    (best, each) => (margin(each) >= margin(best) ? each : best),
    possible[0] ?? 6,
  );
  const { face, quantity: wanted } = draft.moment === moment ? draft : { face: suggested, quantity: held(suggested) };
  const quantity = Math.min(Math.max(wanted, minOf(face)), total);
  const step = (by: number) => () => setDraft({ moment, face, quantity: quantity + by });
  return (
    <>
      <div class="faces" role="group" aria-label={say("Face", "点数")}>
        {FACES.map((each) => (
          <button
            aria-pressed={face === each}
            onClick={() => setDraft({ moment, face: each, quantity: draft.moment === moment ? wanted : 1 })}
          >
            <Die face={each} />
          </button>
        ))}
      </div>
      <div class="numbers">
        <Action class="step" aria-label={say("Fewer", "减少")} run={quantity > minOf(face) && step(-1)}>
          −
        </Action>
        <Action class="raise" run={choices.length > 0 && minOf(face) <= total && (() => choose({ quantity, face }))}>
          {say("Bid", "叫")} {quantity} × <Die face={face} />
        </Action>
        <Action class="step" aria-label={say("More", "增加")} run={quantity < total && step(1)}>
          +
        </Action>
        <Action class="liar" run={choices.includes("doubt") && (() => choose("doubt"))}>
          {say("Liar!", "开！")}
        </Action>
      </div>
    </>
  );
}
