import { useEffect } from "preact/hooks";
import { BOT_LEVELS, botsOf, hasBots, type BotLevel } from "../../../../../protocol/api/bots";
import type { HostedGame } from "../../../../../protocol/api/hostedGames";
import { tablesOffered } from "../../../../../sdk/site/tableSettings";
import { readyNetwork } from "../../../chain/networkState";
import { clockText, wagerText } from "../../../chain/tableSettings";
import { t } from "../../../ui/language";
import { Lazy } from "../../../ui/Lazy";
import { joinedGame } from "../tournament";
import type { Seeking } from "../useSeeking";

interface WaitingProps {
  readonly game: HostedGame;
  readonly seeking: Seeking;
}

/** Shows the status of a pending matchmaking ticket, and offers a game against the site's bots instead. */
export function Waiting({ game, seeking }: WaitingProps) {
  const { stage, ticket, cancel } = seeking;
  return (
    <>
      <h2 aria-live="polite">{joiningText(stage) ?? t("Looking for an opponent…")}</h2>
      <p class="muted">
        {ticket && `${wagerText(ticket)} · ${clockText(ticket, game)} `}
        {ticket?.stake !== "0" && t("Keep this page open. You are not charged until all players have joined.")}
      </p>
      <Preload game={game} />
      {hasBots(game) && <BotOffer game={game} seeking={seeking} />}
      <div class="actions">
        <button disabled={stage === "sitting"} onClick={cancel}>
          {t("Stop waiting")}
        </button>
      </div>
    </>
  );
}

const preloadBoard = async () => (await import("../board/LargeBoard")).PreloadBoard;

/**
 * Downloads the game's board in the background if it is large. For a real-time game, whose matchmaking downloads the
 * board itself, it loads the code of the match's page instead.
 */
export function Preload({ game: { manifest } }: Pick<WaitingProps, "game">) {
  useEffect(() => void (manifest.live && import("../match/MatchTable").catch(() => undefined)), []);
  return manifest.live ? null : <Lazy isQuiet load={preloadBoard} props={{ cid: manifest.board.cid }} />;
}

/** Returns the status of a ticket that is not just waiting for other players. */
export function joiningText(stage: Seeking["stage"]): string | undefined {
  if (stage === "loading") return t("Loading the game…");
  if (stage === "sitting") return t("All players found. Joining…");
  return stage === "offline" ? t("Reconnecting…") : undefined;
}

function BotOffer({ game, seeking: { stage, ticket, switchTo } }: WaitingProps) {
  const [free] = tablesOffered(game, ticket?.seats ?? 0, { max: 0n, fast: 0n });
  if (free === undefined || readyNetwork()?.bots === undefined) return null;
  const play = (level: BotLevel): void => {
    joinedGame.value = undefined;
    switchTo({ ...free, players: botsOf(readyNetwork(), level).slice(0, free.seats - 1) });
  };
  const labels = { easy: t("Easy"), medium: t("Medium"), hard: t("Hard") };
  return (
    <div class="bot-offer" role="group" aria-labelledby="bot-offer">
      <strong id="bot-offer">{t("Start now against a bot")}</strong>
      <div>
        {BOT_LEVELS.map((level) => (
          <button key={level} disabled={stage === "sitting"} onClick={() => play(level)}>
            {labels[level]}
          </button>
        ))}
      </div>
      <small>{t("Free. It does not count toward ratings, tournaments or quests.")}</small>
    </div>
  );
}
