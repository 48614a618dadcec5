import { useSignal, type Signal } from "@preact/signals";
import { useEffect, useMemo } from "preact/hooks";
import type { GameWithRules } from "../../../../../protocol/api/hostedGames";
import { sharesIn } from "../../../../../protocol/game/live";
import { liveRulesOfCode } from "../../../../../sdk/live/liveRules";
import { LocalMatch } from "../../../../../sdk/live/localMatch";
import { t } from "../../../ui/language";
import { BoardFeed } from "../board/boardFeed";
import { BoardFrame } from "../board/BoardFrame";
import { Pills } from "../Pills";
import { NextStep } from "../practice/NextStep";
import { BotRecordRow } from "../progress/BotRecordViews";
import { useBotRecording } from "../progress/useBotRecording";
import { placeOf } from "../table/place";
import { ResultCard } from "../table/ResultCard";
import { Stage } from "../table/Stage";
import { NoticeCover } from "./NoticeCover";
import { useBoardControls } from "./useBoardControls";

interface PracticeProps {
  readonly game: GameWithRules;
  /** The URL of the game's overview. */
  readonly back: string;
}

/**
 * A real-time match against bots, which needs no account. The referee's own code runs in the page, and hidden copies of
 * the board play the other seats.
 */
export function MatchPractice({ game, back }: PracticeProps) {
  const seats = useSignal(`${Math.min(...game.manifest.tables.map((each) => each.seats))}`);
  const count = useSignal(0);
  return (
    <Match key={`${seats.value} ${count.value}`} game={game} back={back} seats={seats} again={() => count.value++} />
  );
}

/** Runs one match once every seat's board has loaded. Returns the shares when it is over, or `failed` if it has none. */
function useLocalMatch({ code }: GameWithRules, feeds: readonly BoardFeed[]): readonly number[] | "failed" | undefined {
  const outcome = useSignal<readonly number[] | "failed" | undefined>(undefined);
  useEffect(() => {
    let match: LocalMatch | undefined;
    let isShown = true;
    const start = async (): Promise<void> => {
      const [rules] = await Promise.all([liveRulesOfCode(code), ...feeds.map(({ loaded }) => loaded)]);
      if (!isShown) return;
      match = new LocalMatch({
        rules,
        seats: feeds.length,
        onPosition: (seat, position) => feeds[seat]?.show(position),
        onResult: (result) => {
          outcome.value = result.type === "verdict" ? sharesIn(result.move) : "failed";
        },
      });
      for (const [seat, feed] of feeds.entries()) feed.onInput = (value) => match?.input(seat, value);
    };
    start().catch(() => {
      outcome.value = "failed";
    });
    return () => {
      isShown = false;
      match?.close();
    };
  }, []);
  return outcome.value;
}

interface MatchProps extends PracticeProps {
  /** The number of players, including the user. Changing it starts a new match. */
  readonly seats: Signal<string>;
  again(): void;
}

function Match({ game, back, seats, again }: MatchProps) {
  const feeds = useMemo(() => Array.from({ length: Number(seats.value) }, () => new BoardFeed()), []);
  const [own, ...bots] = feeds;
  const outcome = useLocalMatch(game, feeds);
  useBoardControls(own, outcome === undefined);
  const shares = typeof outcome === "object" ? outcome : null;
  const hasWon = shares !== null && placeOf(shares, 0) === "won";
  useBotRecording(game, shares === null ? undefined : { hasWon });
  const botNames = bots.map((_, at) => (bots.length === 1 ? t("Bot") : t("Bot {number}", { number: at + 2 })));
  const sizes = game.manifest.tables.map((each) => [`${each.seats}`, `${each.seats - 1}`] as const);
  const opponents = sizes.length > 1 && <Pills label={t("Opponents")} value={seats} of={sizes} />;
  const restart = (label: string) => (
    <button class="primary" onClick={again}>
      {label}
    </button>
  );
  return (
    <Stage
      game={game}
      back={back}
      badge={t("Practice")}
      players={[{ name: t("You") }, ...botNames.map((name) => ({ name, isBot: true }))]}
      seat={0}
      feed={own}
      position={{ seat: 0, seats: feeds.length, state: "0x", note: null, shares, canPlay: false }}
      actions={opponents}
      cover={
        outcome === "failed" && (
          <NoticeCover
            title={t("The match was cancelled")}
            text={t("The game’s rules failed. Report this to the game’s developer.")}
          >
            {restart(t("Restart"))}
          </NoticeCover>
        )
      }
      result={
        <ResultCard rematch={restart(t("Rematch"))}>
          <BotRecordRow game={game} />
          {game.isListed && <NextStep hasWon={hasWon} overviewPath={back} />}
          {opponents}
        </ResultCard>
      }
    >
      {bots.map((feed, at) => (
        <BoardFrame key={at} board={game.manifest.board.cid} feed={feed} isBot />
      ))}
    </Stage>
  );
}
