import "./stage.css";
import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import type { HostedGame } from "../../../../../protocol/api/hostedGames";
import type { Play, Position } from "../../../../../sdk/board/host";
import { localize } from "../../../chain/games";
import { Icon } from "../../../ui/Icon";
import { t } from "../../../ui/language";
import type { BoardFeed } from "../board/boardFeed";
import { BoardFrame, ThirdPartyNotice } from "../board/BoardFrame";
import { FullScreenButton } from "../board/FullScreenButton";
import { Glyph } from "../board/Glyph";
import { isMuted, mute } from "../board/sound";
import { ReplayControls, positionsAt } from "../replay/ReplayControls";
import { showVerification } from "../replay/verifySheet";
import { WithHistory, type GameRecord } from "../replay/WithHistory";
import { showMenu } from "./tableMenu";
import { EndedGameContext, useEnding, useFirstGame } from "./useEnding";

export interface StagePlayer {
  readonly name: string;
  /** Selects the robot as the default avatar. */
  readonly isBot?: boolean;
  /** Replaces the default avatar and name in the player's row. The user's own seat gets a row only with this. */
  readonly row?: ComponentChildren;
}

interface StageProps {
  readonly game: HostedGame;
  /** The URL that the Back link leads to. */
  readonly back: string;
  /** The kind of table, such as "Practice" or the size of the pot. */
  readonly badge: string;
  /** The table's time limits as a sentence. A local game has none. */
  readonly clock?: string;
  /** One entry per seat. */
  readonly players: readonly StagePlayer[];
  /** Undefined for a spectator. */
  readonly seat: number | undefined;
  /** The seats that must move now. */
  readonly due?: readonly number[];
  /** CID of the board. Defaults to the board in the game's manifest. */
  readonly board?: string;
  /** The table's position. In a real-time match, it supplies only the shares, because it is not a world. */
  readonly position: Position | undefined;
  /** All positions before `position`. See `BoardFrame`. */
  readonly past?: readonly Position[];
  /** The worlds of a real-time match. Without it, a real-time game has no board. */
  readonly feed?: BoardFeed | undefined;
  readonly play?: Play;
  /** Rendered over the board. */
  readonly cover?: ComponentChildren;
  /** Messages and buttons that come and go. They lie over the bar, so they move nothing and leave the board free. */
  readonly notices?: ComponentChildren;
  /** The text below the player's own row, and the buttons next to it, while the game is running. */
  readonly status?: ComponentChildren;
  readonly actions?: ComponentChildren;
  /** The source of the finished game's replay and verification. A real-time match has neither. */
  readonly record?: GameRecord | undefined;
  /** A `ResultCard`. It is mounted once the game is over and the board's last animation has ended. */
  readonly result: ComponentChildren;
  /** The hidden boards that play the bots' seats. */
  readonly children?: ComponentChildren;
}

/**
 * The full-screen layout of a live or local game, with the opponents above the board and the player below it. The bar
 * and the rows belong to the site, and the board's frame cannot cover them.
 */
export function Stage(props: StageProps) {
  const { game, players, seat, position, play, record, feed } = props;
  const isMatch = game.manifest.live === true;
  const hasBoard = !isMatch || feed !== undefined;
  const { isShown, isFresh, scores, rounds, onSummary } = useEnding(position);
  const isFirstGame = useFirstGame(game, isFresh && isShown && seat !== undefined) && seat !== undefined;
  const loads = useSignal(0);
  const view = useSignal<"result" | "board" | "replay">("result");
  const replayed = useSignal<ReturnType<typeof positionsAt> | undefined>(undefined);
  const show = (next: typeof view.value): void => {
    view.value = next;
    replayed.value = undefined;
  };
  const ended = isShown &&
    position?.shares && {
      game,
      seat,
      scores,
      rounds,
      isFresh,
      names: players.map(({ name }) => name),
      shares: position.shares,
      ...(hasBoard && { showBoard: () => show("board") }),
      ...(!isMatch && {
        replay: () => show("replay"),
        verify: () => record !== undefined && showVerification(record, position),
      }),
    };
  const isCovered = Boolean(ended) && view.value === "result";
  return (
    <div class="table" data-seat={seat}>
      <Bar {...props} reload={() => loads.value++} />
      <div class="table-notices">{props.notices}</div>
      <Seats {...props} isOwn={false} />
      <div class="table-board">
        <div inert={isCovered}>
          {hasBoard && (
            <BoardFrame
              key={loads.value}
              names={players.map(({ name }) => name)}
              board={props.board ?? game.manifest.board.cid}
              {...(isMatch ? { feed, isFirstGame } : (replayed.value ?? { position, past: props.past, isFirstGame }))}
              onSummary={onSummary}
              {...(play && { play })}
            />
          )}
        </div>
        {props.cover}
        <EndedGameContext.Provider value={ended || undefined}>
          <div hidden={!isCovered}>{ended && props.result}</div>
        </EndedGameContext.Provider>
      </div>
      <ThirdPartyNotice game={game} />
      {players[seat ?? -1]?.row && <Seats {...props} isOwn />}
      {props.children}
      {ended ? (
        <div class="table-status">
          {view.value === "replay" && record !== undefined && (
            <Replay
              record={record}
              seat={seat}
              seats={players.length}
              onShow={(shown) => {
                replayed.value = shown;
              }}
            />
          )}
          {view.value === "board" && <p>{t("Game over")}</p>}
          {!isCovered && <ResultButton onClick={() => show("result")} />}
        </div>
      ) : (
        <div class="table-status">
          <p role="status">{position?.shares ? t("Game over") : props.status}</p>
          {!position?.shares && props.actions}
        </div>
      )}
    </div>
  );
}

function Bar({ game, back, badge, clock, reload }: StageProps & { reload(): void }) {
  const { name } = localize(game.manifest);
  useEffect(() => {
    document.title = `${name} · COS GameNet`;
  }, [name]);
  return (
    <div class="table-bar">
      <a href={back} aria-label={t("Back")}>
        <Icon name="back" />
      </a>
      <div class="table-title">
        <h1>{name}</h1>
        <span class="badge">{badge}</span>
      </div>
      <button
        class="round"
        aria-label={t("Mute sound")}
        aria-pressed={isMuted.value}
        onClick={() => mute(!isMuted.value)}
      >
        <Glyph name={isMuted.value ? "muted" : "sound"} />
      </button>
      <FullScreenButton />
      <button onClick={() => showMenu(game, clock, reload)}>{t("Rules")}</button>
    </div>
  );
}

/** Lists either the player's own seat or all other seats. */
function Seats({ players, seat, due = [], isOwn }: StageProps & { readonly isOwn: boolean }) {
  const rows = players.map(({ name, isBot, row }, at) => (
    <li key={at} class={due.includes(at) ? "due" : ""}>
      {(players.length > 2 || seat === undefined) && <small>{at + 1}</small>}
      {row ?? (
        <strong class="identity">
          <span class="avatar">
            <Glyph name={isBot ? "bot" : "person"} />
          </span>
          <bdi>{name}</bdi>
        </strong>
      )}
    </li>
  ));
  return <ul class="seats">{rows.filter((_, at) => (at === seat) === isOwn)}</ul>;
}

interface ReplayProps extends Pick<StageProps, "seat"> {
  readonly record: GameRecord;
  readonly seats: number;
  readonly onShow: (shown: ReturnType<typeof positionsAt>) => void;
}

const Replay = ({ record, seat, seats, onShow }: ReplayProps) => (
  <WithHistory record={record}>
    {(history) => (
      <ReplayControls
        autoplays
        history={history}
        onShow={(index) => onShow(positionsAt(history, index, { seat: seat ?? null, seats }))}
      />
    )}
  </WithHistory>
);

const focus = (element: HTMLElement | null): void => element?.focus();

/** Returns to the result card. It takes the focus, because the button that hid the card has disappeared with it. */
const ResultButton = ({ onClick }: { onClick(): void }) => (
  <button ref={focus} onClick={onClick}>
    {t("Result")}
  </button>
);
