import "./result.css";
import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useContext, useEffect, useRef } from "preact/hooks";
import { localize } from "../../../chain/games";
import { t } from "../../../ui/language";
import { useArmed } from "../../../ui/useArmed";
import { Glyph } from "../board/Glyph";
import { sound } from "../board/sound";
import { placeOf } from "./place";
import { EndedGameContext, type EndedGame } from "./useEnding";

const CONFETTI_PIECES = 36;

interface ResultCardProps {
  /** The main button, which starts the next game. A spectator has none. */
  readonly rematch?: ComponentChildren;
  /** The path that Share sends. Defaults to the game's page. */
  readonly shareUrl?: string;
  /** Rendered between the score and the buttons. The class `result-row` makes a child look like a small card. */
  readonly children?: ComponentChildren;
}

/** The result of a live or local game. Pass it as the `result` of a `Stage`, which supplies the outcome. */
export function ResultCard(props: ResultCardProps) {
  const ended = useContext(EndedGameContext);
  return ended === undefined ? null : <Card {...props} ended={ended} />;
}

function Card({ ended, rematch, shareUrl, children }: ResultCardProps & { readonly ended: EndedGame }) {
  const { game, seat, shares, isFresh } = ended;
  const place = seat === undefined ? undefined : placeOf(shares, seat);
  // The card appears where the player has just been tapping, so its buttons briefly ignore taps.
  const heading = useRef<HTMLHeadingElement>(null);
  const isArmed = useArmed() || !isFresh;
  useEffect(() => {
    if (!isFresh || place === undefined) return;
    sound(place);
    if (document.querySelector("dialog[open]") === null) heading.current?.focus();
  }, []);
  const score = scoreOf(ended);
  return (
    <section class="ending" data-place={place} data-armed={isArmed} aria-label={t("Result")}>
      {isFresh && place === "won" && <Confetti />}
      {ended.showBoard && (
        <button class="round" aria-label={t("Show the board")} onClick={ended.showBoard}>
          <Glyph name="close" />
        </button>
      )}
      <div class="result-facts" role="status" data-has-quests={game.manifest.items.length > 0}>
        {place === "won" && <Trophy />}
        <h2 ref={heading} tabIndex={-1}>
          {titleOf(ended)}
        </h2>
        {score && <p class="result-score">{score}</p>}
        {children}
      </div>
      <div class="result-actions">
        {rematch}
        <div>
          {ended.replay && (
            <button onClick={ended.replay}>
              <Glyph name="play" />
              {t("Replay")}
            </button>
          )}
          <Share path={shareUrl ?? `/play/${game.path}`} text={shareTextOf(ended)} />
          {ended.verify && (
            <button onClick={ended.verify}>
              <Glyph name="verify" />
              {t("Verify")}
            </button>
          )}
        </div>
      </div>
    </section>
  );
}

function titleOf({ names, seat, shares }: EndedGame): string {
  const winner = shares.findIndex((_, at) => placeOf(shares, at) === "won");
  if (winner >= 0) return winner === seat ? t("You won!") : t("{name} won.", { name: names[winner] });
  return seat !== undefined && placeOf(shares, seat) === "lost" ? t("You lost.") : t("Draw.");
}

/** Formats the scores with the player's own first, such as "15 : 13". */
const scoreOf = ({ scores, seat = 0 }: EndedGame): string | undefined =>
  scores && [scores[seat], ...scores.filter((_, at) => at !== seat)].join(" : ");

function shareTextOf(ended: EndedGame): string {
  const { seat, shares } = ended;
  const { name } = localize(ended.game.manifest);
  const score = scoreOf(ended);
  const hasWon = seat !== undefined && placeOf(shares, seat) === "won";
  const text = hasWon ? t("I won a game of {name}", { name }) : t("A game of {name}", { name });
  return score === undefined ? text : `${text} (${score})`;
}

/** Opens the device's share dialog, or else copies the link. If neither is possible, it shows the link. */
export function Share({ path, text }: { readonly path: string; readonly text: string }) {
  const outcome = useSignal<"copied" | "failed" | undefined>(undefined);
  const url = new URL(path, location.origin).href;
  const share = async (): Promise<void> => {
    if (typeof navigator.share === "function") return navigator.share({ text, url });
    await navigator.clipboard.writeText(`${text} ${url}`);
    outcome.value = "copied";
  };
  // Closing the share dialog is not a failure.
  const fail = ({ name }: Error): void => {
    if (name !== "AbortError") outcome.value = "failed";
  };
  return (
    <>
      <button aria-live="polite" onClick={() => void share().catch(fail)}>
        <Glyph name="share" />
        {outcome.value === "copied" ? t("Copied") : t("Share")}
      </button>
      {outcome.value === "failed" && <code>{url}</code>}
    </>
  );
}

export const Trophy = () => (
  <svg class="trophy" viewBox="0 0 64 64" aria-hidden="true">
    <path d="M17 12H7c0 12 5 17 13 18M47 12h10c0 12-5 17-13 18" fill="none" stroke="#dc9f24" stroke-width="4" />
    <path d="M28 38h8l2 14H26z" fill="#dc9f24" />
    <path d="M16 5h32v18a16 17 0 0 1-32 0z" fill="#f7c548" />
    <path d="m32 12 2.8 6 6.5.8-4.8 4.5 1.3 6.4-5.8-3.2-5.8 3.2 1.3-6.4-4.8-4.5 6.5-.8z" fill="#fff6d6" />
    <rect x="18" y="51" width="28" height="9" rx="3" fill="#b5651d" />
  </svg>
);

/** The pieces are spread by multiples of irrational numbers, which looks random and stays the same on each render. */
export const Confetti = () => (
  <div class="confetti" aria-hidden="true">
    {Array.from({ length: CONFETTI_PIECES }, (_, at) => (
      <i style={{ "--across": (at * Math.SQRT2) % 1, "--late": (at * Math.E) % 1 }} />
    ))}
  </div>
);
