import { ZeroAddress } from "ethers";
import type { Context, Reader, Role } from "../role/role";
import { attestationRoutes } from "./attestor/attestationRoutes";
import { HttpPeer } from "./attestor/httpPeer";
import { observer } from "./observeCassini";
import type { CassiniChain, CassiniDeps } from "./cassiniRun";
import { runCassini } from "./runCassini";

/**
 * Starts the attestor and deliverer roles. The attestation HTTP routes are served even if this process has neither
 * role.
 */
export function startCassini(context: Context): Role {
  const { config, store, clock } = context;
  const { attestor, deliverer } = config.roles;
  const deps = depsOf(context);
  return {
    name: "cassini",
    routes: (api) => attestationRoutes(api, { store, lanes: config.lanes, clock }),
    run: async (signal) => {
      if (attestor || deliverer) await runCassini(deps, signal);
    },
  };
}

function depsOf(context: Context): CassiniDeps {
  const { config, log, metrics, clock, store, peers, signers } = context;
  const home = config.chains.find(({ registry }) => registry !== undefined);
  return {
    store,
    lanes: config.lanes,
    chains: chainsOf(context),
    clock,
    peers: peers.madeBy((publicUrl, request) => new HttpPeer(publicUrl, request)),
    untilPeersChange: (signal) => peers.untilChanged(signal),
    signers: config.roles.attestor ? signers : [],
    ...(home?.registry !== undefined && {
      authority: {
        chainId: home.chainId,
        gateway: home.gateway,
        registry: home.registry,
        ...(home.liveness !== undefined && { liveness: home.liveness }),
      },
    }),
    emit: observer({ log, metrics, clock }),
  };
}

function chainsOf({ config, readers, txManagers, signers }: Context): ReadonlyMap<bigint, CassiniChain> {
  return new Map(
    config.chains.map(({ chainId, startBlock, pollMs, ackDelayMs, payout }) => {
      const txManager = txManagers.get(chainId);
      const chain = {
        reader: readers.get(chainId) as Reader,
        startBlock,
        pollMs,
        ackDelayMs,
        ...(config.roles.deliverer && txManager !== undefined && { txManager }),
        payout: payout ?? txManager?.address ?? signers[0]?.address ?? ZeroAddress,
      };
      return [chainId, chain];
    }),
  );
}
