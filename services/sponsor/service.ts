import { join } from "node:path";
import { postgresUrl } from "../../relayer/app/loadConfig";
import { RESTORE_MARKER } from "../../runtime/backup/restoreMarker";
import type { Service } from "../site/service";
import { serviceRelayer } from "../site/serviceRelayer";
import { followerChoiceOf } from "../site/storeChoice";
import { SPONSOR } from "./declaration";
import type { SponsorConfig } from "./sponsorConfig";

export const SPONSOR_SERVICE: Service<typeof SPONSOR, Omit<SponsorConfig, "games">> = {
  declaration: SPONSOR,
  resolve(settings, site) {
    const { sender, postgres } = settings;
    const store =
      postgres === undefined
        ? site.storeOf(SPONSOR)
        : { postgres: postgresUrl("sponsor.postgres", postgres, site.folder) };
    const { contracts } = site.chains[0].deploymentFile;
    return {
      ...settings,
      stake: site.settings.stake,
      sequencer: site.urlOf("sequencer"),
      visitorRpc: site.sharedRpcs[0],
      relayer: serviceRelayer(SPONSOR, { sender, roles: { challenger: true }, store }, site),
      restoreMarker: join(site.directory, "sponsor", RESTORE_MARKER),
      vault: contracts.RollupVault?.address as string,
      names: contracts.Names?.address,
      quests: contracts.GameQuests?.address as string,
    };
  },
  server: ({ relayer }) => relayer.api,
  storeChoice: ({ relayer }, directory) => followerChoiceOf(SPONSOR)(relayer, directory),
  loadStorage: () => import("./sponsorData"),
  async start(config, { log, listedGames, botRoster }) {
    const games = await listedGames();
    const bots = botRoster();
    return (await import("./startSponsor")).startSponsor({ ...config, games, bots }, log);
  },
};
