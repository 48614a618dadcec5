import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import type { GameWithRules } from "../../../../../protocol/api/hostedGames";
import type { Position } from "../../../../../sdk/board/host";
import { LocalTable } from "../../../../../sdk/board/localTable";
import { rulesOfCode } from "../../../../../sdk/rules/ruleBook";
import { t } from "../../../ui/language";
import { BoardFrame, BoardNotice } from "./BoardFrame";

/**
 * Practice game against the bot that is built into the game's board. It runs locally in the browser, using the game's
 * deployed rules bytecode.
 */
export function Practice({ game }: { readonly game: GameWithRules }) {
  const count = useSignal(0);
  return (
    <section class="practice" aria-label={t("Practice")}>
      <Round key={count.value} game={game} again={() => count.value++} />
      <BoardNotice />
    </section>
  );
}

function Round({ game: { code, callGas, manifest }, again }: { readonly game: GameWithRules; again(): void }) {
  const shown = useSignal<
    { readonly positions: readonly Position[]; readonly turn: bigint | undefined } | "failed" | undefined
  >(undefined);
  const table = useRef<LocalTable | undefined>(undefined);
  const seats = Math.min(...manifest.tables.map((each) => each.seats));
  useEffect(() => {
    const start = async (): Promise<void> => {
      const items = Array<bigint>(seats).fill(0n);
      table.current = await LocalTable.start(
        await rulesOfCode(code, callGas),
        items,
        (positions, turn) => (shown.value = { positions, turn }),
      );
      if (table.current === undefined) shown.value = "failed";
    };
    start().catch(() => (shown.value = "failed"));
  }, []);
  if (shown.value === "failed") return <p class="problem">{t("The practice game failed to load. Reload the page.")}</p>;
  const { positions = [], turn = 0n } = shown.value ?? {};
  const shares = positions[0]?.shares;
  const isTheirs = turn > 0n && turn < seats;
  return (
    <>
      <p class="turn" role="status" ref={shares ? scrollIntoView : null}>
        {shares ? ending(shares) : isTheirs ? t("Practice: the bot is thinking") : t("Practice: your move")}
        {shares && <button onClick={again}>{t("Play again")}</button>}
      </p>
      {Array.from({ length: seats }, (_, seat) => (
        <BoardFrame
          board={manifest.board.cid}
          position={positions[seat]}
          play={async (move) => table.current?.play(seat, move)}
          isBot={seat > 0}
        />
      ))}
    </>
  );
}

/** Scrolls the result and its "Again" button into view. On a phone, they are above the visible area during play. */
const scrollIntoView = (element: Element | null): void => element?.scrollIntoView({ block: "nearest" });

function ending([own = 0, ...others]: readonly number[]): string {
  if (own === Math.max(...others)) return t("Draw");
  return own > Math.max(...others) ? t("You beat the bot") : t("The bot wins");
}
