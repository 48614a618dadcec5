import { chainOf, followsRollup, type RollupConfig } from "../base/config";
import type { Context, Role } from "../role/role";
import { nodeRoutes } from "../rollup/nodeRoutes";
import { snapshotFilesOf } from "../rollup/snapshotFiles";
import { forwardRequests } from "./forwardRequests";
import { Layer2Thread } from "./layer2Thread";
import { mainCalls } from "./mainCalls";

/**
 * Starts the roles certifier, challenger and sequencer in their thread. The routes for peers are served by this thread,
 * also in a process without these roles.
 */
export async function startLayer2(context: Context, rollup: RollupConfig): Promise<Role> {
  const { config, store } = context;
  const { chainId, address } = rollup;
  const snapshots = snapshotFilesOf(rollup);
  const served = { rollup: { chainId, rollup: address }, store, ...(snapshots && { snapshots }) };
  if (!followsRollup(config)) return { name: "layer 2", routes: (api) => nodeRoutes(api, served), run: async () => {} };

  const { roles, api, peers } = config;
  const accounts = { signer: context.signer?.address, sender: context.senders.get(chainId)?.address };
  const settings = { roles, api, peers, rollup, chain: chainOf(config, chainId), ...accounts };
  const thread = new Layer2Thread(settings, mainCalls(context, rollup), context);
  await thread.open();
  const hasSequencer = thread.port !== undefined;
  return {
    name: "layer 2",
    routes: (app) => {
      nodeRoutes(app, { ...served, progress: () => thread.progress() });
      if (hasSequencer) forwardRequests(app, () => thread.port, api.proxies);
    },
    check: () => thread.check(),
    run: (signal) => thread.run(signal),
    close: () => thread.close(),
  };
}
