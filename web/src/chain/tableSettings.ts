import type { HostedGame } from "../../../protocol/api/hostedGames";
import type { TableSettings } from "../../../protocol/api/lobby";
import { maxWager } from "../../../protocol/api/siteNetwork";
import { apiOf } from "../../../sdk/site/siteL2";
import { fastWager, isFast, tablesOffered } from "../../../sdk/site/tableSettings";
import { money, network, readyNetwork, server } from "./networkState";
import { useCachedQuery } from "./queries";
import { t } from "../ui/language";

/**
 * Returns the table settings that the site offers for a game and a number of seats, or undefined while they are
 * loading.
 */
export function useOffered(game: HostedGame, seats: number): readonly TableSettings[] | undefined {
  const read = async () => (readyNetwork() ? fastWager(apiOf(server)) : 0n);
  const { value, failure } = useCachedQuery("fast stake", read);
  if (network.value === undefined || (value ?? failure) === undefined) return undefined;
  return tablesOffered(game, seats, { max: maxWager(network.value), fast: value ?? 0n });
}

export const wagerText = ({ stake }: { readonly stake: string | bigint }): string =>
  BigInt(stake) === 0n ? t("Free") : money(BigInt(stake));

/** Returns the warning that a player sees before wagering on a real-time match. */
export const matchWarning = (): string =>
  t(
    "Wager only with people you invite and trust: a program can beat a person, and lag can decide a match. This site referees it, so a dishonest site could take your wager.",
  );

/** Returns the text that explains a table's time limit per move or its referee, and what that means for the wager. */
export function clockText(
  settings: Pick<TableSettings, "moveSeconds"> & { readonly stake: string | bigint },
  { manifest }: HostedGame,
): string {
  if (manifest.live) {
    return BigInt(settings.stake) === 0n ? t("A real-time match, refereed by this site.") : matchWarning();
  }
  if (!isFast(settings)) return t("Protected: 1 hour per move. The game server cannot take your wager.");
  return BigInt(settings.stake) === 0n
    ? t("1 minute per move.")
    : t("Fast: 1 minute per move. A dishonest game server could take this wager.");
}

/** Returns a key that distinguishes these table settings from the other settings of the same game. */
export const keyOf = ({ seats, stake, moveSeconds }: Pick<TableSettings, "seats" | "stake" | "moveSeconds">): string =>
  `${seats}-${stake}-${moveSeconds}`;
