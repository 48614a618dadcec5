import "../play.css";
import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import type { HostedGame } from "../../../../../protocol/api/hostedGames";
import type { Player } from "../../../../../protocol/api/indexerApi";
import { FIRST_RATING } from "../../../../../protocol/game/rating";
import { ask } from "../../../../../sdk/site/server";
import { money, server } from "../../../chain/networkState";
import { useCachedQuery } from "../../../chain/queries";
import { Icon } from "../../../ui/Icon";
import { t } from "../../../ui/language";
import { localize } from "../../../chain/games";
import { PlayerLink } from "../../../account/PlayerLink";
import { ThirdPartyNotice } from "../board/BoardFrame";
import { backPath } from "../tablePaths";
import { Clock } from "./Clock";

interface TableFrameProps {
  readonly game: HostedGame;
  readonly owners: readonly string[];
  readonly seat: number | undefined;
  readonly stake: bigint;
  /** The seats that must move now, and their deadline. */
  readonly turn?: { readonly due: readonly number[]; readonly deadline: bigint };
  readonly menu: () => void;
  /** Rendered in the player's own seat row. */
  readonly chat?: ComponentChildren;
  readonly board: ComponentChildren;
  /** Rendered below the player's own seat. */
  readonly children: ComponentChildren;
}

/** Full-screen layout of a game table, with the opponents above the board and the player below it. */
export function TableFrame({ game, owners, seat, stake, turn, menu, chat, board, children }: TableFrameProps) {
  const { name } = localize(game.manifest);
  useEffect(() => void (document.title = `${name} · COS GameNet`), [name]);
  const seats = owners.map((owner, at) => (
    <li key={at} class={turn?.due.includes(at) ? "due" : ""}>
      {(owners.length > 2 || seat === undefined) && <small>{at + 1}</small>}
      <PlayerLink owner={owner} />
      <RatingOf owner={owner} gameId={game.id} />
      {at === seat && chat}
      {turn?.due.includes(at) && <Clock deadline={turn.deadline} />}
    </li>
  ));
  return (
    <div class="table" data-seat={seat}>
      <div class="table-bar">
        <a href={backPath(game)} aria-label={t("Back")}>
          <Icon name="back" />
        </a>
        <h1>{name}</h1>
        <span class="badge">
          {stake === 0n ? t("Free") : t("Pot {amount}", { amount: money(stake * BigInt(owners.length)) })}
        </span>
        <button onClick={menu}>{t("Rules")}</button>
      </div>
      <ul class="seats">{seats.filter((_, at) => at !== seat)}</ul>
      <div class="table-board">{board}</div>
      <ThirdPartyNotice game={game} />
      {seat !== undefined && <ul class="seats">{seats[seat]}</ul>}
      {children}
    </div>
  );
}

function RatingOf({ owner, gameId }: { readonly owner: string; readonly gameId: number }) {
  const ratings = useCachedQuery(`rating ${owner}`, () => ask<Player>(server, `/api/players/${owner}`)).value?.ratings;
  return <small>{ratings && (ratings.find((each) => each.gameId === gameId)?.rating ?? FIRST_RATING)}</small>;
}
