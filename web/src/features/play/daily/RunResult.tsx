import { useSignal } from "@preact/signals";
import { useEffect, useRef } from "preact/hooks";
import {
  DAILY_PATH,
  runMessage,
  type Leaderboard,
  type PublishedRun,
  type RunSubmission,
} from "../../../../../protocol/api/daily";
import type { HostedGame } from "../../../../../protocol/api/hostedGames";
import { ask } from "../../../../../sdk/site/server";
import { remembered } from "../../../account/remembered";
import { localize } from "../../../chain/games";
import { server } from "../../../chain/networkState";
import { Failure, useAction } from "../../../chain/useAction";
import { t } from "../../../ui/language";
import { useArmed } from "../../../ui/useArmed";
import { reworded } from "../../../ui/userFacingError";
import { sound } from "../board/sound";
import { Confetti, Share, Trophy } from "../table/ResultCard";
import { dateOf, scoreText } from "./texts";

interface ResultProps extends Pick<PublishedRun, "day" | "seed" | "log" | "score"> {
  readonly game: HostedGame;
  again(): void;
}

const rethrow = reworded({
  WRONG_DAY: t("This challenge ended while you were playing. Play again for the new one."),
  FORGED: t("This browser is no longer authorized to play for you. Sign in again."),
});

/**
 * Signs and submits a run. Unless `mayPrompt` is true, it does nothing if this browser has no session key, because
 * authorizing one needs the player's passkey or wallet.
 */
async function submit({ game, day, seed, log }: ResultProps, mayPrompt: boolean): Promise<Leaderboard | undefined> {
  const { becomePlayer, knownPlayer } = await import("../../../account/player");
  const free = { gameId: game.id, stake: "0", seats: 1 };
  const player = await (mayPrompt ? becomePlayer(free, new AbortController().signal) : knownPlayer());
  if (player === undefined) return undefined;
  const owner = player.address.toLowerCase();
  const signature = await player.signText(runMessage(game.id, { day, seed, owner, log }));
  const body: RunSubmission = { day, owner, account: player.account.index, log, signature };
  return ask<Leaderboard>(server, `${DAILY_PATH}/${game.id}`, body).catch(rethrow);
}

/** The result card of a run. It submits the run, and then shows the player's rank and streak. */
export function RunResult(props: ResultProps) {
  const { game, day, score, again } = props;
  const [board, { run, isBusy, problem }] = [useSignal<Leaderboard | undefined>(undefined), useAction()];
  const [heading, isArmed] = [useRef<HTMLHeadingElement>(null), useArmed()];
  const save = (mayPrompt: boolean): void => run(async () => void (board.value = await submit(props, mayPrompt)));
  useEffect(() => {
    sound("won");
    if (document.querySelector("dialog[open]") === null) heading.current?.focus();
    if (remembered.value !== undefined) save(false);
  }, []);
  const { own, players, streak: count } = board.value ?? {};
  const rank = own && t("Rank {rank} of {players}", { rank: own.rank, players });
  const streak = own && t("{count}-day streak", { count });
  const title = `${localize(game.manifest).name} · ${dateOf(day)}`;
  const facts = [title, t("Score: {score}", { score: scoreText(own?.score ?? score) }), rank, streak];
  return (
    <section class="ending" data-place="won" data-armed={isArmed} aria-label={t("Result")}>
      {own?.score === score && <Confetti />}
      <div class="result-facts" role="status">
        <Trophy />
        <h2 ref={heading} tabIndex={-1}>
          {scoreText(score)}
        </h2>
        <p>{title}</p>
        {own && (
          <div class="result-row">
            <div>
              <strong>{rank}</strong>
              <small>{t("Your best today: {score}", { score: scoreText(own.score) })}</small>
            </div>
            <strong>{streak}</strong>
          </div>
        )}
      </div>
      <div class="result-actions">
        <Failure problem={problem} />
        {!own && (
          <button class="primary" aria-busy={isBusy} aria-disabled={isBusy} onClick={() => save(true)}>
            {t("Save my score")}
          </button>
        )}
        <button class={own && "primary"} disabled={isBusy} onClick={again}>
          {t("Play again")}
        </button>
        <div>
          <a class="button" href={`/play/${game.path}`}>
            {t("Leaderboard")}
          </a>
          <Share path={`/play/${game.path}`} text={facts.filter(Boolean).join("\n")} />
        </div>
      </div>
    </section>
  );
}
