import "../play.css";
import { useLocation } from "preact-iso/router";
import type { DailyScore, Leaderboard } from "../../../../../protocol/api/daily";
import type { GameWithRules } from "../../../../../protocol/api/hostedGames";
import { DAY_MS } from "../../../../../protocol/durations";
import { PlayerLink } from "../../../account/PlayerLink";
import { fileUrl, localize } from "../../../chain/games";
import { Starting } from "../../../chain/Starting";
import { plural, t } from "../../../ui/language";
import { NoSuchPage } from "../../../ui/NoSuchPage";
import { Pending, Row, Section, Title } from "../../../ui/parts";
import { timeText } from "../../../ui/text";
import { RulesList } from "../RulesList";
import { useLeaderboard } from "../useLeaderboard";
import { PlayRun } from "./PlayRun";
import { UnsavedScore, ownRun } from "./saveRun";
import { dateOf, scoreText } from "./texts";
import { WatchRun } from "./WatchRun";

interface GameProps {
  readonly game: GameWithRules;
}

/**
 * The page of a single-player game. It shows the leaderboard of today or of `day`. With the parameter `run`, it starts
 * today's challenge, and with `day` and `player`, it shows a published run.
 */
export function DailyPage({ game }: GameProps) {
  const { run, day, player } = useLocation().query;
  if (game.id === 0) return <Starting />;
  if (!/^[1-9]\d{0,5}$/.test(day ?? "1") || (player !== undefined && !/^0x[0-9a-f]{40}$/.test(player))) {
    return <NoSuchPage />;
  }
  if (run !== undefined) return <PlayRun game={game} />;
  if (day !== undefined && player !== undefined) {
    return <WatchRun key={day + player} game={game} day={Number(day)} owner={player} />;
  }
  return <Overview game={game} day={day} />;
}

function Overview({ game, day }: GameProps & { readonly day: string | undefined }) {
  const query = useLeaderboard(game.id, day);
  const { name, line } = localize(game.manifest);
  const board = query.value;
  if (query.failure === "UNKNOWN") return <NoSuchPage />;
  return (
    <>
      <Title text={name} back="/" />
      <div class="two game">
        <div class="game-cover">
          <img src={fileUrl(game.manifest.picture)} alt="" />
          <p>{line}</p>
        </div>
        <section class="seat-card stack" aria-label={t("Daily challenge")}>
          <a class="button primary" href={`/play/${game.path}?run`}>
            {t("Play today’s challenge")}
          </a>
          <UnsavedScore key={game.id} gameId={game.id} board={board} />
          {board !== undefined && board.streak > 0 && board.day === board.today && (
            <strong>{t("{count}-day streak", { count: board.streak })}</strong>
          )}
          <p class="muted">
            {t("Everyone gets the same challenge until {time}, and your best run counts. Scores pay no prizes.", {
              time: timeText((Math.ceil(Date.now() / DAY_MS) * DAY_MS) / 1_000),
            })}
          </p>
        </section>
        <Section title={t("Leaderboard")}>
          {board ? <Scores game={game} board={board} /> : <Pending of={query} />}
        </Section>
        <Section title={t("Rules")}>
          <RulesList manifest={game.manifest} />
        </Section>
      </div>
    </>
  );
}

function Scores({ game, board }: GameProps & { readonly board: Leaderboard }) {
  const { day, today, players, unlisted, top, own } = board;
  const pathOf = (shown: number): string => `/play/${game.path}?day=${shown}`;
  const rows = own && !top.some(({ owner }) => owner === own.owner) ? [...top, own] : top;
  const row = ({ owner, score, rank, isUnlisted }: DailyScore) => (
    <Row
      key={owner}
      title={<PlayerLink owner={owner} />}
      detail={isUnlisted ? t("Saved, but not listed") : t("Rank {rank}", { rank })}
    >
      <strong>{scoreText(score)}</strong>
      {(day < today || (owner === own?.owner && ownRun(game.id, board))) && (
        <a class="button" href={`${pathOf(day)}&player=${owner}`}>
          {t("Watch")}
        </a>
      )}
    </Row>
  );
  return (
    <>
      <p key={day} class="muted">{`${dateOf(day)} · ${plural(players, "{count} score", "{count} scores")}`}</p>
      <ol class="rows">{rows.map(row)}</ol>
      {unlisted !== undefined && (
        <p class="muted">
          {t("Scores not listed: {count}. Identical runs appear once, and each IP address has only a few places.", {
            count: unlisted,
          })}
        </p>
      )}
      {day === today && (
        <p class="muted">
          {t("Anyone can watch and verify these runs once the day has ended.")}{" "}
          {t("Until then, you can watch your own run in the browser that you played it in.")}
        </p>
      )}
      <div class="row">
        <a class="button" href={pathOf(day - 1)}>
          {t("Previous day")}
        </a>
        {day < today && (
          <a class="button" href={pathOf(day + 1)}>
            {t("Next day")}
          </a>
        )}
      </div>
    </>
  );
}
