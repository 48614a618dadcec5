import { useEffect } from "preact/hooks";
import type { HostedGame } from "../../../../../protocol/api/hostedGames";
import { useGame, localize } from "../../../chain/games";
import { useOffered } from "../../../chain/tableSettings";
import { useSeeking } from "../../play/useSeeking";
import { t } from "../../../ui/language";
import { Skeleton } from "../../../ui/parts";
import { Failure } from "../../../chain/useAction";
import type { TableSpot } from "../world";

interface SeatProps {
  readonly spot: TableSpot;
  readonly onEnd: () => void;
}

/**
 * Matchmaking panel for a game table in the world. These tables always have no wager and the game's minimum number of
 * seats, so everyone who sits down requests the same settings.
 */
export function Seat({ spot, onEnd }: SeatProps) {
  const { value: game, failure } = useGame(spot.game, true);
  return (
    <section class="panel" aria-label={t("Table")}>
      {game ? (
        <Waiting game={game} room={spot.room} />
      ) : failure ? (
        <p>{t("This site cannot display this table.")}</p>
      ) : (
        <Skeleton />
      )}
      <button onClick={onEnd}>{t("Stand up")}</button>
    </section>
  );
}

function Waiting({ game, room }: { readonly game: HostedGame; readonly room: string }) {
  const [terms] = useOffered(game, Math.min(...game.manifest.tables.map(({ seats }) => seats))) ?? [];
  const { seek, stage, problem, isBusy } = useSeeking(game);
  const sit = (): void => terms && seek({ ...terms, room });
  useEffect(sit, [terms === undefined]);
  return (
    <>
      <h2>{localize(game.manifest).name}</h2>
      <p aria-live="polite" key={stage}>
        {stage === "sitting"
          ? t("All players found. Joining…")
          : isBusy && t("This game is free and starts when another player sits down.")}
      </p>
      <Failure problem={problem} />
      {terms && !isBusy && (
        <button class="primary" onClick={sit}>
          {t("Join game")}
        </button>
      )}
      <a class="button" href={`/play/${game.path}`}>
        {t("Find an opponent")}
      </a>
    </>
  );
}
