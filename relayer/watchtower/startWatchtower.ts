import type { ChainConfig } from "../config/config";
import type { Context, Reader, Role } from "../role/role";
import { watchtowerObserver } from "./observeWatchtower";
import { runWatchtower, type GuardedChain } from "./runWatchtower";
import { submissionRoutes } from "./submissionRoutes";
import { Submissions, type WatchedChain } from "./submissions";

/**
 * Submitted states are rejected once no watchtower has been running for this long. The delay gives another process time
 * to take over.
 */
const GUARD_GRACE_MS = 30_000;

/**
 * Starts the watchtower role, which accepts channel states from players and responds to challenges that use an outdated
 * state. The two tasks may run in separate processes.
 */
export function startWatchtower({ config, log, metrics, clock, store, readers, txManagers }: Context): Role {
  const { watchtower } = config.roles;
  const { channels: takesChannels } = config.api;
  const emit = watchtowerObserver({ log, metrics, clock });
  const watched = config.chains.flatMap((chain) => watchedChain(chain, readers));
  const guarded = watched.flatMap(({ pollMs, ...chain }): readonly GuardedChain[] => {
    const txManager = watchtower ? txManagers.get(chain.chainId) : undefined;
    return txManager === undefined ? [] : [{ ...chain, pollMs, txManager }];
  });
  const taken = takesChannels ? watched : guarded;
  // The lease of an idle process is not renewed unless the store is shared.
  const isGuarded = async (chainId: bigint): Promise<boolean> =>
    store.isShared
      ? store.leases.isHeld(chainId, "watchtower", GUARD_GRACE_MS)
      : guarded.some((chain) => chain.chainId === chainId);
  const submissions = new Submissions(new Map(taken.map((chain) => [chain.chainId, chain])), {
    store,
    clock,
    emit,
    ...(takesChannels && { isGuarded }),
  });
  return {
    name: "watchtower",
    ...((watchtower || takesChannels) && { routes: (api) => submissionRoutes(api, submissions) }),
    run: (signal) => runWatchtower({ chains: guarded, store, clock, emit }, signal),
  };
}

/** Returns a chain's `StateChannels` contract as a one-element list, or an empty list if none is configured. */
function watchedChain(
  { chainId, stateChannels, pollMs }: ChainConfig,
  readers: ReadonlyMap<bigint, Reader>,
): readonly (WatchedChain & { readonly reader: Reader; readonly pollMs: number })[] {
  const reader = readers.get(chainId);
  if (stateChannels === undefined || reader === undefined) return [];
  return [{ chainId, channels: stateChannels, reader, pollMs }];
}
