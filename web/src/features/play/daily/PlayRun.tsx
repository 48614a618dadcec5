import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import { DAILY_PATH, type Leaderboard } from "../../../../../protocol/api/daily";
import type { GameWithRules } from "../../../../../protocol/api/hostedGames";
import { encodeLog } from "../../../../../protocol/game/runs";
import { bytesToHex, hexToBytes } from "../../../../../protocol/hex";
import type { Play, Position } from "../../../../../sdk/board/host";
import { createRulesEvm } from "../../../../../sdk/rules/evmRules";
import { Run, RunError } from "../../../../../sdk/rules/run";
import { ask } from "../../../../../sdk/site/server";
import { server } from "../../../chain/networkState";
import { t } from "../../../ui/language";
import { Notice } from "../table/Notice";
import { Stage } from "../table/Stage";
import { UnfinishedGame } from "../unfinishedGame";
import { RunResult } from "./RunResult";
import { retryUnsavedRun, useSaving } from "./saveRun";
import { dateOf } from "./texts";

/** Today's challenge of a single-player game. It runs in the browser, and needs an account only to save the score. */
export function PlayRun({ game }: { readonly game: GameWithRules }) {
  const attempts = useSignal(0);
  return <Attempt key={attempts.value} game={game} again={() => attempts.value++} />;
}

interface Started {
  readonly game: GameWithRules;
  readonly run: Run;
  readonly day: number;
  readonly seed: string;
  readonly saved: UnfinishedGame;
  /** The last note that the board attached to a move. */
  readonly note?: string | undefined;
}

function describe(error: unknown): string {
  if (!(error instanceof RunError)) return t("Today’s challenge failed to load. Check your connection and restart.");
  return error.code === "RUN_TOO_LONG"
    ? t("This run is too long to be checked. Report this to the game’s developer.")
    : t("The game’s rules failed. Report this to the game’s developer.");
}

const positionOf = ({ states, moves, score }: Run, note: string | undefined): Position => ({
  seat: 0,
  seats: 1,
  note: note ?? null,
  nonce: moves.length,
  state: bytesToHex(states.at(-1) ?? new Uint8Array()),
  shares: score === undefined ? null : [10_000],
  canPlay: score === undefined,
});

function Attempt({ game: newest, again }: { readonly game: GameWithRules; again(): void }) {
  const started = useSignal<Started | undefined>(undefined);
  const problem = useSignal<string | undefined>(undefined);
  const fail = (error: unknown): void => {
    problem.value = describe(error);
  };
  useEffect(() => {
    // The seed is read for each attempt, because the day may have changed since the page was opened.
    Promise.all([ask<Leaderboard>(server, `${DAILY_PATH}/${newest.id}`), createRulesEvm()])
      .then(([{ day, seed = "" }, evm]) => {
        const run = new Run(evm, { ...newest, seed });
        const saved = new UnfinishedGame(sessionStorage, `${newest.id} ${seed}`);
        const { moves } = saved.read();
        for (const { move } of moves) run.play(hexToBytes(move));
        started.value = { game: newest, day, seed, run, saved, note: moves.at(-1)?.note };
        for (const id of newest.versions ?? [newest.id]) retryUnsavedRun(id, seed);
      })
      .catch(fail);
  }, []);
  const play: Play = async ({ move, nonce, note }) => {
    const current = started.peek();
    if (!current || problem.peek() || (nonce ?? current.run.moves.length) !== current.run.moves.length) return "BUSY";
    try {
      if (!current.run.play(hexToBytes(move))) return "ILLEGAL";
      const kept = note ?? current.note;
      const moves = [...current.saved.read().moves, { seat: 0, move, note: kept }];
      current.saved.write({ moves: current.run.score === undefined ? moves : [] });
      started.value = { ...current, note: kept };
      return;
    } catch (error) {
      fail(error);
      return "ILLEGAL";
    }
  };
  const restart = (): void => {
    started.peek()?.saved.clear();
    again();
  };
  // An attempt stays on its own version of the game.
  const { game = newest, run, day = 0, seed = "", note } = started.value ?? {};
  // Saving starts here, because the result card appears only after the board's last animation.
  const saving = useSaving(
    run?.score === undefined ? undefined : { gameId: game.id, day, seed, score: run.score, log: encodeLog(run.moves) },
  );
  return (
    <Stage
      game={game}
      play={play}
      seat={0}
      players={[{ name: t("You") }]}
      record={undefined}
      back={`/play/${game.path}`}
      badge={run ? dateOf(day) : t("Loading…")}
      position={run && positionOf(run, note)}
      status={t("Daily challenge")}
      actions={<button onClick={restart}>{t("Restart")}</button>}
      result={
        run?.score !== undefined && <RunResult game={game} day={day} saving={saving} again={again} score={run.score} />
      }
      notices={<Notice isProblem text={problem.value} />}
    />
  );
}
