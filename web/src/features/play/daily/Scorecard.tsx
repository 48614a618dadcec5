import type { RoundSummary } from "../../../../../protocol/game/tableProtocol";
import { t } from "../../../ui/language";
import { overPar } from "./par";

/** Compares a run with par, such as "2 under par". */
export function parText(rounds: readonly RoundSummary[]): string {
  const count = overPar(rounds);
  if (count === 0) return t("Even par");
  return count < 0 ? t("{count} under par", { count: -count }) : t("{count} over par", { count });
}

/** Lists each round's par and the player's result. */
export const Scorecard = ({ rounds }: { readonly rounds: readonly RoundSummary[] }) => (
  <ol class="scorecard" aria-label={t("Scorecard")}>
    {rounds.map(({ par, attempts }) => (
      <li class={attempts <= par ? "made" : undefined}>
        <small>{t("Par {par}", { par })}</small> <strong>{attempts}</strong>
      </li>
    ))}
  </ol>
);
