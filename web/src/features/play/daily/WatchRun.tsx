import { useSignal } from "@preact/signals";
import { hashMessage } from "ethers";
import { useMemo } from "preact/hooks";
import { DAILY_PATH, runMessage, type Leaderboard, type PublishedRun } from "../../../../../protocol/api/daily";
import type { GameWithRules } from "../../../../../protocol/api/hostedGames";
import { bytesToHex } from "../../../../../protocol/hex";
import type { PastState } from "../../../../../sdk/board/localTable";
import { createRulesEvm } from "../../../../../sdk/rules/evmRules";
import { Run } from "../../../../../sdk/rules/run";
import { ask } from "../../../../../sdk/site/server";
import { nameOf } from "../../../account/PlayerLink";
import { server } from "../../../chain/networkState";
import { useCachedQuery } from "../../../chain/queries";
import { Failure } from "../../../chain/useAction";
import { t } from "../../../ui/language";
import { NoSuchPage } from "../../../ui/NoSuchPage";
import { Pending } from "../../../ui/parts";
import { Glyph } from "../board/Glyph";
import { ReplayControls, positionsAt } from "../replay/ReplayControls";
import { Stage } from "../table/Stage";
import { ownRun } from "./saveRun";
import { dateOf, scoreText } from "./texts";

interface WatchProps {
  readonly game: GameWithRules;
  readonly day: number;
  readonly owner: string;
}

/**
 * Fetches a run and replays it in this browser. It is valid if it is signed for this game, day and player, and if the
 * leaderboard's seed leads to the leaderboard's score. Today, only the player's own run is available, from this browser.
 */
async function verify({ game, day, owner }: WatchProps) {
  const [board, evm, { nobleSignatures }] = await Promise.all([
    ask<Leaderboard>(server, `${DAILY_PATH}/${game.id}?day=${day}&player=${owner}`),
    createRulesEvm(),
    import("../../../../../sdk/keys/nobleSignatures"),
  ]);
  const { seed = "", own } = board;
  const local = day === board.today ? ownRun(game.id, board) : undefined;
  if (local !== undefined) {
    const { score, states } = Run.replay(evm, { ...game, seed }, local.log);
    return { score, states, isValid: score === own?.score };
  }
  const { log, signature, signer } = await ask<PublishedRun>(server, `${DAILY_PATH}/${game.id}/${day}/${owner}`);
  try {
    const { score, states } = Run.replay(evm, { ...game, seed }, log);
    const key = nobleSignatures.recover(hashMessage(runMessage(game.id, { day, seed, owner, log })), signature);
    return { score, states, isValid: score === own?.score && key !== undefined && key === signer };
  } catch {
    return { score: 0, states: [], isValid: false };
  }
}

/** Verifies a published run, and plays it on the game's own board. */
export function WatchRun(props: WatchProps) {
  const { game, day, owner } = props;
  const query = useCachedQuery(`run ${game.id} ${day} ${owner}`, () => verify(props));
  const shown = useSignal(0);
  // No state has shares, because the stage would then cover the board with a result card.
  const pastOf = (state: Uint8Array): PastState => ({ state: bytesToHex(state), seat: 0, turn: 0n, shares: null });
  const history = useMemo(() => query.value?.states.map(pastOf) ?? [], [query.value]);
  if (query.failure === "UNKNOWN") return <NoSuchPage />;
  if (query.failure === "DAY_NOT_OVER") {
    return <NoSuchPage title={t("This run will be published when the day ends.")} />;
  }
  if (query.value === undefined) return <Pending of={query} />;
  const { score, isValid } = query.value;
  const positionAt = (at: number) => positionsAt(history, at, { seat: null, seats: 1 }).position;
  const past = history.slice(0, shown.value).flatMap((_, at) => positionAt(at) ?? []);
  const verdict = (
    <span class="verified">
      <Glyph name="verify" />
      {t("Verified in your browser. Score: {score}", { score: scoreText(score) })}
    </span>
  );
  return (
    <Stage
      game={game}
      badge={dateOf(day)}
      players={[{ name: nameOf(owner) }]}
      seat={undefined}
      record={undefined}
      result={null}
      back={`/play/${game.path}?day=${day}`}
      position={positionAt(shown.value)}
      past={past}
      status={isValid && verdict}
    >
      {history.length > 0 && (
        <div class="table-status">
          <ReplayControls
            autoplays
            history={history}
            stepMs={game.manifest.replayMoveMs}
            onShow={(at) => {
              shown.value = at;
            }}
          />
        </div>
      )}
      {!isValid && <Failure problem={t("This run does not prove the score that the site lists.")} />}
    </Stage>
  );
}
