import { useContext, useEffect, useRef } from "preact/hooks";
import type { HostedGame } from "../../../../../protocol/api/hostedGames";
import { localize } from "../../../chain/games";
import { Failure } from "../../../chain/useAction";
import { t } from "../../../ui/language";
import { useArmed } from "../../../ui/useArmed";
import { sound } from "../board/sound";
import { Confetti, Share, Trophy } from "../table/ResultCard";
import { EndedGameContext } from "../table/useEnding";
import { earnsTrophy, overPar } from "./par";
import { SaveButton, type Saving } from "./saveRun";
import { Scorecard, parText } from "./Scorecard";
import { dateOf, scoreText } from "./texts";

interface ResultProps {
  readonly game: HostedGame;
  readonly day: number;
  readonly score: number;
  readonly saving: Saving;
  again(): void;
}

/**
 * The result card of a run. A run at or under par earns a trophy. Once the run is saved, the card shows the player's
 * rank and streak.
 */
export function RunResult({ game, day, score, saving, again }: ResultProps) {
  const heading = useRef<HTMLHeadingElement>(null);
  const isArmed = useArmed();
  const rounds = useContext(EndedGameContext)?.rounds ?? [];
  const place = earnsTrophy(rounds) ? "won" : "drawn";
  useEffect(() => {
    sound(place);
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
    <section class="ending" data-place={place} data-armed={isArmed} aria-label={t("Result")}>
      {(rounds.length > 0 ? place === "won" : own?.score === score) && <Confetti />}
      <div class="result-facts" role="status">
        {place === "won" && <Trophy />}
        <h2 ref={heading} tabIndex={-1}>
          {scoreText(score)}
        </h2>
        <p>{rounds.length > 0 ? `${title} · ${parText(rounds)}` : title}</p>
        {rounds.length > 0 && <Scorecard rounds={rounds} />}
        {overPar(rounds) > 0 && <p class="muted">{t("Finish at or under par to earn the trophy.")}</p>}
        <div class="result-row">
          <div key={own === undefined}>
            <strong>{rank ?? t("Not ranked yet")}</strong>
            <small>
              {own
                ? t("Your best today: {score}", { score: scoreText(own.score) })
                : t("Saved scores get a rank and a streak.")}
            </small>
          </div>
          {own && <strong>{streak}</strong>}
        </div>
      </div>
      <div class="result-actions">
        <div>
          {saving.canSave || saving.isBusy ? (
            <SaveButton saving={saving} look="primary" />
          ) : (
            <button disabled>{own ? t("Score saved") : t("Score not saved")}</button>
          )}
          <button class={saving.canSave ? undefined : "primary"} disabled={saving.isBusy} onClick={again}>
            {t("Play again")}
          </button>
        </div>
        <div>
          <a class="button" href={`/play/${game.path}`}>
            {t("Leaderboard")}
          </a>
          <Share path={`/play/${game.path}`} text={facts.filter(Boolean).join("\n")} />
        </div>
        <Failure problem={saving.problem} />
      </div>
    </section>
  );
}
