import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import {
  FACES,
  ownDice,
  type LiarsDiceBid,
  type LiarsDiceChoice,
  type LiarsDiceView,
} from "../../../../sdk/games/liarsDice";
import type { BoardProps } from "./BoardProps";
import { t } from "../../ui/language";

/** Pips of each face on a grid of three by three. */
const PIPS: readonly (readonly number[])[] = [
  [4],
  [0, 8],
  [0, 4, 8],
  [0, 2, 6, 8],
  [0, 2, 4, 6, 8],
  [0, 2, 3, 5, 6, 8],
];

function Die({ face }: { readonly face: number | undefined }) {
  return (
    <svg viewBox="0 0 24 24" class={face === undefined ? "die hidden-die" : "die"} aria-hidden="true">
      <rect x="1.5" y="1.5" width="21" height="21" rx="5" />
      {(PIPS[(face ?? 0) - 1] ?? []).map((pip) => (
        <circle key={pip} cx={6.5 + 5.5 * (pip % 3)} cy={6.5 + 5.5 * Math.floor(pip / 3)} r="1.9" />
      ))}
    </svg>
  );
}

/** A bid as text for screen readers. */
const spoken = ({ quantity, face }: LiarsDiceBid): string => `${quantity} × ${face}`;

export function LiarsDiceBoard({ game, seat, canChoose, choose, secrets }: BoardProps<LiarsDiceView, LiarsDiceChoice>) {
  const own = seat ?? 0;
  const dice = useSignal<CupsProps["dice"]>([]);
  useEffect(() => {
    let isShown = true;
    // A replay has the secrets that all players revealed later.
    const known = game.dice.map((_, player) =>
      (seat ?? player) === player ? ownDice(game, player, secrets) : undefined,
    );
    void Promise.all(known).then((found) => {
      const isRolling = game.phase === "commit" || game.phase === "mix";
      if (isShown) dice.value = found.map((each, player) => each ?? (isRolling ? undefined : dice.value[player]));
    });
    return () => void (isShown = false);
  }, [game]);
  const { bid } = game;
  return (
    <div class="liars-dice">
      <Cups counts={game.dice} own={seat} dice={dice.value} />
      <p class="bid" aria-live="polite">
        {bid === undefined ? (
          t("No bid yet")
        ) : (
          <>
            {seat === undefined
              ? t("Player {bidder} bids", { bidder: bid.bidder + 1 })
              : bid.bidder === own
                ? t("You bid")
                : t("They bid")}{" "}
            <strong>{bid.quantity} ×</strong> <Die face={bid.face} />
            <span class="visually-hidden">{spoken(bid)}</span>
          </>
        )}
      </p>
      <Bidding game={game} canChoose={canChoose} choose={choose} />
    </div>
  );
}

interface CupsProps {
  /** Number of dice of each player. */
  readonly counts: readonly number[];
  readonly own: number | undefined;
  /** The dice of each player; undefined for hidden ones, and before they are rolled. */
  readonly dice: readonly (readonly number[] | undefined)[];
}

function Cups({ counts, own, dice }: CupsProps) {
  return (
    <ul class="cups">
      {counts.map((count, player) => (
        <li key={player} class={player === own ? "own" : ""}>
          <span>
            {player === own
              ? t("You")
              : counts.length === 2 && own !== undefined
                ? t("Them")
                : t("Player {player}", { player: player + 1 })}
          </span>
          <span class="dice">
            {Array.from({ length: count }, (_, index) => (
              <Die key={index} face={dice[player]?.[index]} />
            ))}
            <span class="visually-hidden">{dice[player]?.join(", ") ?? t("{count} hidden dice", { count })}</span>
          </span>
        </li>
      ))}
    </ul>
  );
}

type BiddingProps = Pick<BoardProps<LiarsDiceView, LiarsDiceChoice>, "game" | "canChoose" | "choose">;

function Bidding({ game: { bid, dice }, canChoose, choose }: BiddingProps) {
  const face = useSignal<number>(2);
  const quantity = useSignal(1);
  const total = dice.reduce((sum, count) => sum + count, 0);
  const least = (of: number): number => (bid === undefined ? 1 : of > bid.face ? bid.quantity : bid.quantity + 1);
  const wanted = Math.min(Math.max(quantity.value, least(face.value)), total);
  const isPossible = least(face.value) <= total;
  return (
    <div class="bidding">
      <div class="faces" role="group" aria-label={t("Face")}>
        {FACES.map((each) => (
          <button
            key={each}
            aria-pressed={face.value === each}
            aria-label={`${each}`}
            onClick={() => (face.value = each)}
          >
            <Die face={each} />
          </button>
        ))}
      </div>
      <div class="quantity">
        <button aria-label={t("Fewer")} onClick={() => (quantity.value = Math.max(wanted - 1, least(face.value)))}>
          −
        </button>
        <output aria-live="polite">{wanted}</output>
        <button aria-label={t("More")} onClick={() => (quantity.value = Math.min(wanted + 1, total))}>
          +
        </button>
      </div>
      <button
        class="primary"
        disabled={!canChoose || !isPossible}
        onClick={() => choose({ quantity: wanted, face: face.value })}
      >
        {t("Bid {value}", { value: spoken({ quantity: wanted, face: face.value }) })}
      </button>
      <button disabled={!canChoose || bid === undefined} onClick={() => choose("doubt")}>
        {t("Doubt it")}
      </button>
    </div>
  );
}
