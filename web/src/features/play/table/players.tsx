import type { ComponentChildren } from "preact";
import { includesBot } from "../../../../../protocol/api/bots";
import type { HostedGame } from "../../../../../protocol/api/hostedGames";
import type { Player } from "../../../../../protocol/api/indexerApi";
import { FIRST_RATING, findRating } from "../../../../../protocol/progress/rating";
import { ask } from "../../../../../sdk/site/server";
import { PlayerLink, nameOf } from "../../../account/PlayerLink";
import { money, readyNetwork, server } from "../../../chain/networkState";
import { invalidateAll } from "../../../chain/invalidateAll";
import { queries, useCachedQuery } from "../../../chain/queries";
import { clockText } from "../../../chain/tableSettings";
import { t } from "../../../ui/language";
import { ratingText } from "../progress/ratings";
import { backPath } from "../tablePaths";
import { isKnownGuest } from "./guests";
import type { StagePlayer } from "./Stage";

const ratingKey = (owner: string): string => `rating ${owner}`;

/**
 * Returns the `Stage` properties that describe an online table and its players.
 * @param extra Returns what a seat's row shows after the player's rating.
 */
export function onlineTable(
  game: HostedGame,
  owners: readonly string[],
  settings: Parameters<typeof clockText>[0],
  extra?: (seat: number) => ComponentChildren,
) {
  const pot = BigInt(settings.stake) * BigInt(owners.length);
  const players = owners.map((owner, seat): StagePlayer => ({
    name: nameOf(owner),
    row: (
      <>
        <PlayerLink owner={owner} />
        {!includesBot(readyNetwork(), [owner]) && <RatingOf owner={owner} gameId={game.id} />}
        {extra?.(seat)}
      </>
    ),
  }));
  const badge = pot === 0n ? t("Free") : t("Pot {amount}", { amount: money(pot) });
  return { game, players, badge, back: backPath(game), clock: clockText(settings, game) };
}

/** Fetches the ratings in the players' rows again. */
export function refreshRatings(owners: readonly string[]): void {
  const keys: readonly unknown[] = owners.map(ratingKey);
  void invalidateAll(queries, { predicate: ({ queryKey }) => keys.includes(queryKey.at(-1)) });
}

function RatingOf({ owner, gameId }: { readonly owner: string; readonly gameId: number }) {
  const ratings = useCachedQuery(ratingKey(owner), () => ask<Player>(server, `/api/players/${owner}`)).value?.ratings;
  if (isKnownGuest(owner)) return <small>{t("Guest")}</small>;
  const { rating = FIRST_RATING, isProvisional = true } = findRating(ratings ?? [], gameId) ?? {};
  return (
    <small title={isProvisional ? t("Provisional rating") : undefined}>
      {ratings && ratingText(rating, isProvisional)}
    </small>
  );
}
