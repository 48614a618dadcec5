import { useEffect, useRef } from "preact/hooks";
import type { HostedGame } from "../../../../../protocol/api/hostedGames";
import { localize } from "../../../chain/games";
import { t } from "../../../ui/language";
import { useArmed } from "../../../ui/useArmed";
import { sound } from "../board/sound";
import { Confetti, Share, Trophy } from "../table/ResultCard";
import { SaveButton, type Saving } from "./saveRun";
import { dateOf, scoreText } from "./texts";

interface ResultProps {
  readonly game: HostedGame;
  readonly day: number;
  readonly score: number;
  readonly saving: Saving;
  again(): void;
}

/** The result card of a run. Once the run is saved, it shows the player's rank and streak. */
export function RunResult({ game, day, score, saving, again }: ResultProps) {
  const heading = useRef<HTMLHeadingElement>(null);
  const isArmed = useArmed();
  useEffect(() => {
    sound("won");
    if (document.querySelector("dialog[open]") === null) heading.current?.focus();
  }, []);
  const { own, players, streak: count } = saving.board ?? {};
  const rank = own?.isUnlisted
    ? t("Saved, but not listed")
    : own && t("Rank {rank} of {players}", { rank: own.rank, players });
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
        <SaveButton saving={saving} look="primary" />
        <button class={saving.canSave ? undefined : "primary"} disabled={saving.isBusy} onClick={again}>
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
