import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Wallet } from "ethers";
import { LOCAL } from "../../../devnet/differences";
import { deployLocalNetwork } from "../../../devnet/network";
import { freePort } from "../../../devnet/nodes/nodes";
import { selfSignedCertificate, startHaproxy } from "../../../devnet/site/haproxy";
import { startLocalSite } from "../../../devnet/site/localSite";
import { createLocalTokens } from "../../../devnet/tokens";
import { loadTokenSecret } from "../../../runtime/http/tokens";
import { urlOf } from "../../../services/site/serverUrl";
import { loadSiteConfig } from "../../../services/supervisor/siteConfig";
import type { SiteReport } from "../../../services/supervisor/supervise";
import { publishLargeBoard } from "./largeBoard";

export type PublicSite = Awaited<ReturnType<typeof startPublicSite>>;

/**
 * Starts two chains, and a site with its default limits behind the shipped proxy, with TLS. The site hosts a game
 * with a board of the maximum size.
 * @param stops Receives a function for each part that was started. Call them in reverse order.
 */
export async function startPublicSite(folder: string, stops: (() => Promise<void>)[]) {
  const port = await freePort();
  const sitePort = await freePort();
  const { certificate, ca } = selfSignedCertificate(folder);
  // The sequencer's process inherits this variable, so that its probe trusts the proxy.
  process.env.NODE_EXTRA_CA_CERTS = ca;
  const origins = { origin: `https://localhost:${port}`, filesOrigin: `https://127.0.0.1:${port}` };
  const options = {
    ...origins,
    directory: join(folder, "network"),
    sitePort,
    onProgress: (line: string) => console.log(line),
    operators: 4,
    blockTime: LOCAL.chains.blockSeconds,
    shopkeeper: Wallet.createRandom().address,
    identity: {},
  };
  const chains = await deployLocalNetwork(options);
  stops.push(() => chains.stop());
  const site = await startLocalSite(chains, await createLocalTokens(chains), { ...options, hasDefaultLimits: true });
  stops.push(() => site.stop());
  const config = loadSiteConfig(join(options.directory, "site/site.yaml"));
  const tokenSecret = loadTokenSecret(config.tokenSecretFile);
  const upstreams = {
    webServers: [new URL(site.url).host],
    referees: [new URL(site.live).host],
    sequencers: [new URL(site.sequencer).host],
  };
  const startProxy = () => startHaproxy({ ...origins, ...upstreams, port, certificate, tokenSecret });
  let proxy = await startProxy();
  stops.push(() => proxy.stop());
  await site.ready();
  const board = await publishLargeBoard(site.url, join(folder, "game"));
  return {
    ...origins,
    tokenSecret,
    config,
    board,
    ca: readFileSync(ca, "utf8"),
    direct: site,
    /** Returns the process IDs of the proxy and of the site's services. */
    async processes(): Promise<Readonly<Record<string, number | undefined>>> {
      const { services } = (await (await fetch(`${urlOf(config.monitor)}/ready`)).json()) as SiteReport;
      return {
        proxy: proxy.pid,
        ...Object.fromEntries(Object.entries(services).map(([name, { pid }]) => [name, pid])),
      };
    },
    /** Stops the proxy, and starts it again when `meanwhile` has finished. */
    async withoutProxy(meanwhile: () => Promise<void>): Promise<void> {
      await proxy.stop();
      await meanwhile();
      proxy = await startProxy();
    },
  };
}
