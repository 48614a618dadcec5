import { msUntilFirst } from "../../chain/deadlines";
import type { Found } from "../../chain/events";
import type { Position } from "../../chain/position";
import { SOON_MS, useCachedQuery } from "../../chain/queries";
import type { ConnectedAccount } from "../../chain/transact";
import { appsOn } from "../../chain/webApps";
import { t } from "../../ui/language";
import { bridgeTransfersOf } from "./bridge/progress";
import { owedOn } from "./owed";

export const extensionsOf = ({ site }: ConnectedAccount) => appsOn(site.home).flatMap(({ wallet }) => wallet ?? []);

/** Returns the milliseconds until the positions may change without an event, as they do when a lock expires. */
function nextChange(found: Found<Position> | undefined): number {
  if (found?.rows.some(({ isMoving }) => isMoving)) return SOON_MS;
  return msUntilFirst(found?.rows.flatMap(({ lock, action }) => (lock && !action ? [lock.until] : [])) ?? []);
}

/**
 * Reads the funds that are in transit or owed to the account. Each source is queried separately, so one that is
 * unavailable does not hide the others.
 */
export function useWaiting(user: ConnectedAccount) {
  const { site, address } = user;
  const whole = async (rows: Promise<readonly Position[]>) => ({ rows: await rows, isComplete: true });
  const sources: readonly (readonly [string, () => Promise<Found<Position>>])[] = [
    [t("Layer 2"), () => whole(import("./inTransit").then(({ inTransit }) => inTransit(user)))],
    [t("The bridge"), () => bridgeTransfersOf(user)],
    ...extensionsOf(user).flatMap(({ pending }) =>
      pending ? [[pending.name, () => whole(pending.read(user))] as const] : [],
    ),
    ...site.chains.map((chain) => [chain.name, () => whole(owedOn(site, chain, address))] as const),
  ];
  return sources.map(([name, read]) => ({
    name,
    ...useCachedQuery(`waiting ${name} ${address}`, read, { topics: [address], everyMs: nextChange }),
  }));
}
