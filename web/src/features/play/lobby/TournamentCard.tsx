import type { Score } from "../../../../../protocol/api/indexerApi";
import { useApi } from "../../../chain/queries";
import { plural, t } from "../../../ui/language";
import { Row, Section } from "../../../ui/parts";
import { momentText } from "../../../ui/text";
import { PlayerLink } from "../../../account/PlayerLink";
import { scoresPath, tournamentOf } from "../tournament";

/** Shows a game's tournament and its scores. Renders nothing if the game has no tournament. */
export function TournamentCard({ gameId }: { readonly gameId: number }) {
  const found = tournamentOf(gameId);
  if (found === undefined) return null;
  const [from, until] = [found.from, found.until].map(momentText);
  return (
    <Section title={t("Tournament")}>
      <p>
        {t(
          "Runs from {from} to {until} at free tables. A win scores 2 points and a draw scores 1. Up to 3 games per day against the same opponent count.",
          { from, until },
        )}
      </p>
      {found.hasBegun && <Scores path={scoresPath(found)} />}
    </Section>
  );
}

const Scores = ({ path }: { readonly path: string }) => (
  <ol class="rows">
    {useApi<Score[]>(path).value?.map(({ owner, points, games }) => (
      <Row key={owner} title={<PlayerLink owner={owner} />} detail={plural(games, "{count} game", "{count} games")}>
        <strong>{points}</strong>
      </Row>
    ))}
  </ol>
);
