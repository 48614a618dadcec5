import type { GameWithRules } from "../../../../../protocol/api/hostedGames";
import { tableName } from "../../../../../protocol/layer2/tableName";
import type { L2Session } from "../../../../../sdk/layer2/sequencerApi";
import { seatOf } from "../../../../../sdk/site/playerAccount";
import { apiOf } from "../../../../../sdk/site/siteL2";
import { playerAddress, ownAmong } from "../../../account/remembered";
import { server } from "../../../chain/networkState";
import { MINUTE_MS, useCachedQuery } from "../../../chain/queries";
import { t } from "../../../ui/language";
import { isSameAddress } from "../../../ui/text";
import { readGame, localize } from "../../../chain/games";
import { useTurnAlert } from "./attention";
import { Clock } from "./Clock";
import { deadlineOf } from "./format";
import { findPostedSession } from "./postedSession";
import { useTable } from "./useTable";

/** Reminder, shown on every page, of a table where the account has a seat. */
export function OpenTable({ index }: { readonly index: number }) {
  const { value } = useCachedQuery(`open table ${index}`, async () => {
    const session = await apiOf(server).session(index);
    return session && { session, game: await readGame(session.game.gameId) };
  });
  // A real-time match has no turns to remind the player of.
  return value === undefined || value.game.manifest.live ? (
    <Line href={`/table/${index}`} text={t("You have a game in progress at table {table}.", { table: index })} />
  ) : (
    <Turn {...value} />
  );
}

/**
 * Like `OpenTable`, but for a table that the sequencer does not report. It appears once a posted batch shows that the
 * game is running, unless its leaf index is among the `known` ones.
 */
export function HiddenTable({ opening, known }: { readonly opening: string; readonly known: readonly number[] }) {
  const read = () => findPostedSession(server, BigInt(opening));
  const session = useCachedQuery(`hidden table ${opening}`, read, { everyMs: () => MINUTE_MS }).value;
  if (session === undefined || known.includes(session.index)) return null;
  if (!session.players.some(({ owner }) => isSameAddress(playerAddress(), owner))) return null;
  const text = t("You have a game in progress at table {table}.", { table: session.index });
  return <Line href={`/table/${tableName(session)}`} text={text} />;
}

function Turn({ game, session }: { readonly game: GameWithRules; readonly session: L2Session }) {
  const { view } = useTable(game, session, undefined);
  const seat = seatOf(session, ownAmong(session.players.map(({ owner }) => owner)))?.player ?? -1;
  const { name } = localize(game.manifest);
  const isDue = view?.phase === "playing" && view.due.includes(seat);
  useTurnAlert(isDue, name);
  const text = isDue ? t("Your move in {name}", { name }) : t("Your {name} game is in progress.", { name });
  const deadline = isDue && view.session ? deadlineOf(view.session) : undefined;
  return <Line href={`/table/${tableName(session)}`} text={text} deadline={deadline} />;
}

const Line = ({
  href,
  text,
  deadline,
}: {
  readonly href: string;
  readonly text: string;
  readonly deadline?: bigint | undefined;
}) => (
  <p class="open-table">
    <strong key={text}>{text}</strong>
    {deadline !== undefined && <Clock deadline={deadline} />}
    <a class="button primary" href={href}>
      {t("Return to game")}
    </a>
  </p>
);
