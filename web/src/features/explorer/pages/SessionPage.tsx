import { useSignal } from "@preact/signals";
import { useEffect } from "preact/hooks";
import type { IndexedEvent, Page } from "../../../../../protocol/api/indexerApi";
import type { HostedGame } from "../../../../../protocol/api/hostedGames";
import { BoardFrame, ThirdPartyNotice } from "../../play/board/BoardFrame";
import { ReplayControls, positionsAt } from "../../play/replay/ReplayControls";
import { readGame, localize } from "../../../chain/games";
import { server } from "../../../chain/networkState";
import { Events } from "../Events";
import { playedGame, type PlayedGame } from "../../play/replay/gameFrames";
import { Address, Details, Link, Read, type WithId } from "../parts";
import { Title } from "../../../ui/parts";
import { t } from "../../../ui/language";

interface ToldGame extends PlayedGame {
  /** The game as this site hosts it, or undefined if this site has no board for it. */
  readonly info: HostedGame | undefined;
}

async function toldGame(id: string): Promise<ToldGame> {
  const game = await playedGame(server, id);
  return { ...game, info: await readGame(game.gameId).catch(() => undefined) };
}

export function SessionPage({ id }: WithId) {
  return (
    <Read<Page<IndexedEvent>> path={`/events?subject=session:${id}&limit=1`} what={t("game")}>
      {({ rows: [last] }) =>
        last === undefined ? (
          <>
            <Title text={t("This game is not in a batch yet")} id={id} />
            <p>{t("A recent game appears here automatically once it is posted. Old games are not stored.")}</p>
          </>
        ) : (
          <>
            <Title text={last.chainId === 0 ? t("Game on layer 2") : t("Game on layer 1")} id={id} />
            <Replay id={id} version={last.key} />
            <Events title={t("Moves and payments")} filter={`subject=session:${id}`} />
          </>
        )
      }
    </Read>
  );
}

function Replay({ id, version }: WithId & { readonly version: string }) {
  const game = useSignal<ToldGame | string | undefined>(undefined);
  useEffect(() => {
    let isShown = true;
    void toldGame(id)
      .catch((error: unknown) =>
        error instanceof RangeError ? error.message : t("Its moves or rules failed to load. Reload the page."),
      )
      .then((found) => {
        if (isShown) game.value = found;
      });
    return () => {
      isShown = false;
    };
  }, [version]);
  if (game.value === undefined) return <p class="muted loading">{t("Loading…")}</p>;
  return typeof game.value === "string" ? (
    <p class="problem">{t("This game cannot be replayed. {game}", { game: game.value })}</p>
  ) : (
    <Frames {...game.value} />
  );
}

function Frames(game: ToldGame) {
  const { gameId, seats, frames, info } = game;
  const chosen = useSignal<number | undefined>(undefined);
  const at = chosen.value ?? frames.length - 1;
  const frame = frames[at];
  if (frame === undefined) {
    return <p>{t("No moves have been posted yet. They will appear here automatically in a moment.")}</p>;
  }
  const { event, shares, state } = frame;
  const positions = positionsAt(frames, at, { seat: null, seats: seats.length });
  // The states of a real-time table hold a lock and a verdict, which its board cannot draw.
  const isMatch = info?.manifest.live === true;
  return (
    <div class={isMatch ? "" : "two replay"}>
      {!isMatch && (
        <div>
          {info === undefined ? <code>{state}</code> : <BoardFrame board={info.manifest.board.cid} {...positions} />}
          <ReplayControls
            history={frames}
            onShow={(index) => {
              chosen.value = index;
            }}
          />
        </div>
      )}
      <div>
        <h2>{info ? localize(info.manifest).name : t("Game {gameId}", { gameId })}</h2>
        {info && !isMatch && <ThirdPartyNotice game={info} />}
        <p>
          {isMatch
            ? t("This was a real-time match, which a site refereed. Only its result is recorded, so it has no replay.")
            : t(
                "Your browser computed each position from the moves, using the game’s own code. The moves and code come from the server and are not verified.",
              )}
        </p>
        <Details
          of={{
            ...Object.fromEntries(
              seats.map((owner, index) => [
                t("Player {index}", { index: index + 1 }),
                <>
                  <Address id={owner} />{" "}
                  {shares && t("gets {share}% of the pot", { share: (shares[index] ?? 0) / 100 })}
                </>,
              ]),
            ),
            [t("Transaction")]: <Link to="transactions" id={event.transaction} />,
          }}
        />
      </div>
    </div>
  );
}
