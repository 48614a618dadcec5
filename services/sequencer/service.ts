import { join } from "node:path";
import { sequencerBytesOf } from "../../relayer/app/checks/diskChecks";
import type { RelayerConfig } from "../../relayer/config/config";
import { configError } from "../../runtime/config/settings";
import type { Service } from "../site/service";
import type { SiteContext, StartContext } from "../site/service";
import { serviceRelayer } from "../site/serviceRelayer";
import { followerChoiceOf } from "../site/storeChoice";
import { SEQUENCER } from "./declaration";

export const SEQUENCER_SERVICE: Service<typeof SEQUENCER, RelayerConfig | undefined> = {
  declaration: SEQUENCER,
  resolve(settings, site) {
    const address = site.layout.sequencer;
    if (typeof settings === "string" || address === undefined) return undefined;
    const { origin, wagers } = site.settings;
    const directory = join(site.directory, "sequencer/log");
    const sequencer = { ...settings, origin, wagers: wagers.enabled, directory };
    const { sender, proxies } = settings;
    return serviceRelayer(SEQUENCER, { sender, roles: { sequencer: true }, sequencer, address, proxies }, site);
  },
  server: ({ api }) => api,
  storeChoice: followerChoiceOf(SEQUENCER),
  loadStorage: () => import("./sequencerData"),
  async start(config, context) {
    if (config === undefined) {
      throw configError([
        "sequencer: this configuration uses another site's sequencer. To run your own, set sequencer.sender.",
      ]);
    }
    const { startRelayer } = await import("../../relayer/app/startRelayer");
    return startRelayer(sequencerOf(config, context, await context.listedGames()), context.log, undefined);
  },
};

/** Returns the disk space that this machine's sequencer needs, which the other services must leave free. */
export const sequencerBytesOn = (site: SiteContext): number => sequencerBytesOf(site.configOf(SEQUENCER_SERVICE));

/** Adds the site's games to those that a sequencer sponsors, and makes it read stakes as the visitors' calls. */
export function sequencerOf(
  config: RelayerConfig,
  { visitorRpc }: Pick<StartContext, "visitorRpc">,
  games: readonly number[],
): RelayerConfig {
  const { rollup } = config;
  if (rollup?.sequencer === undefined) return config;
  const { quotas } = rollup.sequencer;
  const sponsored = new Set([...quotas.sponsored, ...games.map(BigInt)]);
  const sequencer = { ...rollup.sequencer, quotas: { ...quotas, sponsored }, visitorRpc };
  return { ...config, rollup: { ...rollup, sequencer } };
}
