import { useSignal } from "@preact/signals";
import { useEffect, useMemo } from "preact/hooks";
import { BOT_LEVELS, type BotLevel } from "../../../../../protocol/api/bots";
import type { GameWithRules } from "../../../../../protocol/api/hostedGames";
import type { BoardError } from "../../../../../protocol/game/tableProtocol";
import type { Move, Position } from "../../../../../sdk/board/host";
import { LocalTable } from "../../../../../sdk/board/localTable";
import { botMove } from "../../../../../sdk/bots/botMove";
import { rulesOfCode } from "../../../../../sdk/rules/ruleBook";
import type { Rules } from "../../../../../sdk/rules/rules";
import { sleep } from "../../../../../sdk/sleep";
import { botName } from "../../../account/knownNames";
import { t } from "../../../ui/language";
import { placeOf } from "../table/place";
import { ResultCard } from "../table/ResultCard";
import { Stage } from "../table/Stage";
import { BoardFrame } from "../board/BoardFrame";
import { hasLevels } from "../progress/botRecords";
import { BotRecordRow } from "../progress/BotRecordViews";
import { useBotRecording } from "../progress/useBotRecording";
import { UnfinishedGame } from "../unfinishedGame";
import { NextStep } from "./NextStep";

/** How long a bot waits before a choice, so that the player can follow the game. */
const THINKING_MS = 700;

interface PracticeProps {
  readonly game: GameWithRules;
  /** The URL of the game's overview. */
  readonly back: string;
  /** The level from the page's URL. Any other text means the easiest level. */
  readonly level: string | undefined;
}

/**
 * A full-screen game against bots, which needs no account. It runs in the browser, using the game's deployed rules
 * bytecode. A sample game has bots of three levels, and any other game uses the bot that is built into its board. A
 * second copy of the rules in TypeScript could differ from the deployed ones.
 */
export function Practice({ game, back, level }: PracticeProps) {
  const saved = useMemo(() => new UnfinishedGame(sessionStorage, `${game.manifest.board.cid} ${location.href}`), []);
  useEffect(() => () => saved.clear(), []);
  const wanted = saved.read().level ?? level;
  const first = hasLevels(game) ? (BOT_LEVELS.find((each) => each === wanted) ?? "easy") : undefined;
  const round = useSignal({ count: 0, level: first });
  const again = (next: BotLevel | undefined): void => {
    saved.write({ level: next, moves: [] });
    round.value = { count: round.value.count + 1, level: next };
  };
  return (
    <Round key={round.value.count} game={game} back={back} saved={saved} again={again} level={round.value.level} />
  );
}

interface RoundProps extends Pick<PracticeProps, "game" | "back"> {
  /** The bots' level, or undefined if hidden copies of the board play their seats. */
  readonly level: BotLevel | undefined;
  readonly saved: UnfinishedGame;
  again(level: BotLevel | undefined): void;
}

interface LocalGame {
  readonly rules?: Rules;
  readonly table?: LocalTable;
  readonly positions?: readonly Position[];
  readonly turn?: bigint | undefined;
  readonly hasFailed?: boolean;
}

/** Runs one game on a local table, from its saved moves on. If `level` is given, it also plays every seat but the first. */
function useLocalGame({ game: { code, callGas, path }, level, saved }: RoundProps, seats: number) {
  const game = useSignal<LocalGame>({});
  const update = (changes: LocalGame): void => {
    game.value = { ...game.peek(), ...changes };
  };
  const fail = (): void => update({ hasFailed: true });
  useEffect(() => {
    const start = async (): Promise<void> => {
      const rules = await rulesOfCode(code, callGas);
      const items = Array<bigint>(seats).fill(0n);
      let shown: LocalGame = {};
      const table = await LocalTable.start(rules, items, (positions, turn) => {
        shown = { positions, turn };
        // The board sees none of the states before the last saved move.
        if (game.peek().table !== undefined) update(shown);
      });
      if (table === undefined) return fail();
      for (const { seat, ...move } of saved.read().moves) await table.play(seat, move);
      update({ ...shown, rules, table });
    };
    start().catch(fail);
  }, []);
  const { rules, table, positions } = game.value;
  const playAs = async (seat: number, move: Move): Promise<BoardError | undefined> => {
    const error = await table?.play(seat, move);
    if (table === undefined || error !== undefined) return error;
    const isOver = Boolean(table.history.at(-1)?.shares);
    saved.write({ level, moves: isOver ? [] : [...saved.read().moves, { seat, move: move.move, note: move.note }] });
    return undefined;
  };
  useEffect(() => {
    if (level === undefined || rules === undefined || table === undefined) return undefined;
    let isCurrent = true;
    const play = async (position: Position, at: number): Promise<void> => {
      const move = await botMove(position, { path, rules, level });
      if (move?.isChoice) await sleep(THINKING_MS);
      if (move !== undefined && isCurrent) await playAs(at + 1, move);
    };
    Promise.all(positions?.slice(1).map(play) ?? []).catch(fail);
    return () => {
      isCurrent = false;
    };
  }, [table, positions]);
  return { ...game.value, playAs };
}

function Round(props: RoundProps) {
  const { game, back, level, again } = props;
  const seats = Math.min(...game.manifest.tables.map((each) => each.seats));
  const { table, positions = [], turn = 0n, hasFailed, playAs } = useLocalGame(props, seats);
  const shares = positions[0]?.shares;
  const isTheirs = turn > 0n && turn < seats;
  const hasWon = shares ? placeOf(shares, 0) === "won" : false;
  useBotRecording(game, shares ? { hasWon, level } : undefined);
  if (hasFailed) return <p class="problem">{t("The practice game failed to load. Reload the page.")}</p>;
  const bots = Array.from({ length: seats - 1 }, () => ({ name: level ? botName(level) : t("Bot"), isBot: true }));
  const harder = level && hasWon ? BOT_LEVELS[BOT_LEVELS.indexOf(level) + 1] : undefined;
  const rematch = (
    <button class="primary" onClick={() => again(level)}>
      {t("Rematch")}
    </button>
  );
  return (
    <Stage
      game={game}
      back={back}
      badge={t("Practice")}
      players={[{ name: t("You") }, ...bots]}
      seat={0}
      record={table}
      due={shares ? [] : [isTheirs ? Number(turn) : 0]}
      position={positions[0]}
      play={(move) => playAs(0, move)}
      status={isTheirs ? t("The bot is thinking") : t("Your move")}
      result={
        <ResultCard rematch={rematch}>
          <BotRecordRow game={game}>
            {harder && <button onClick={() => again(harder)}>{t("Level up")}</button>}
          </BotRecordRow>
          <NextStep hasWon={hasWon} overviewPath={back} />
        </ResultCard>
      }
    >
      {level === undefined &&
        bots.map((_, at) => (
          <BoardFrame
            key={at}
            board={game.manifest.board.cid}
            position={positions[at + 1]}
            play={(move) => playAs(at + 1, move)}
            isBot
          />
        ))}
    </Stage>
  );
}
