import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import * as z from "zod";
import { parseId } from "../../protocol/input/amount";
import { fromText } from "../../protocol/input/fromText";
import { cleanText } from "../../protocol/input/text";
import { TOTAL_CALLS_PER_SECOND } from "../../runtime/chain/endpoints/visitorRpc";
import { parseSettings, configError } from "../../runtime/config/settings";
import { trustedProxies } from "../../runtime/config/trustedProxies";
import { readResponseText, httpRequest } from "../../runtime/http/httpRequest";
import { address } from "../../runtime/json";
import type { Started } from "../../runtime/lifecycle";
import type { Log } from "../../runtime/log/log";
import { requireKnownJson } from "../../runtime/version";
import { keepOutOfGit } from "../../sdk/store/gitIgnore";
import { filesSettings, serverOrigin } from "../files/filesConfig";
import { startFiles } from "../files/startFiles";
import { nostrSettings } from "../nostr/nostrConfig";
import { addNostrRelay } from "../nostr/startNostrRelay";

const READ_MS = 10_000;

function parseSeeding(text: string): { address: string; port: number } {
  const [address = "", ...port] = cleanText(text).split(":");
  return { address, port: Number(parseId(port.join(":"))) };
}

const optionsSchema = filesSettings.extend({
  site: serverOrigin,
  directory: z.string(),
  host: z.string(),
  proxies: trustedProxies,
  seeding: fromText(parseSeeding).pipe(filesSettings.shape.seeding.unwrap()).optional(),
  port: z.int().min(1).max(65_535),
});
const contracts = z.object({ World: address, Files: address, GameAssets: address, COSStaking: address });
const networkSchema = z.object({ chainId: z.int(), onchain: z.object({ contracts }) });

/**
 * Starts a self-hosted mirror, which runs a file server and a Nostr relay on one port. It reads the chain through
 * another site and does not verify that site's responses. Throws CONFIG_INVALID if the options cannot be used.
 */
export async function startMirror(options: object, log: Log): Promise<Started> {
  const { site, ...config } = parseSettings(optionsSchema, JSON.stringify(options));
  keepOutOfGit(config.directory);
  const { chainId, onchain } = await networkOf(site, config.directory);
  const visitorRpc = { url: `${site}/rpc`, totalCallsPerSecond: TOTAL_CALLS_PER_SECOND };
  const nostr = {
    ...nostrSettings.parse({ joins: [site] }),
    keyFile: join(config.directory, "key-server.key"),
    chainId,
    proxies: config.proxies,
    assets: onchain.contracts.GameAssets,
    visitorRpc,
    sequencer: site,
  };
  const addresses: Readonly<Record<string, string>> = onchain.contracts;
  return startFiles(
    { ...config, peers: [...new Set([site, ...config.peers])] },
    {
      indexer: site,
      visitorRpc,
      addressOf: async (name) => addresses[name],
      extend: async (app) => log.info({ key: addNostrRelay(app, nostr, log) }, "key server started"),
    },
    log,
  );
}

/**
 * Returns the chain ID and contract addresses of a site. They are fetched on the first start with that site and saved
 * to disk, so later starts work while the site is offline.
 */
async function networkOf(site: string, directory: string): Promise<z.output<typeof networkSchema>> {
  const file = join(directory, `network-${encodeURIComponent(new URL(site).host)}.json`);
  if (existsSync(file)) {
    const text = readFileSync(file, "utf8");
    requireKnownJson(file, text);
    return networkSchema.parse(JSON.parse(text));
  }
  const network = await httpRequest(new URL("/network", site), AbortSignal.timeout(READ_MS))
    .then(async (response) => networkSchema.parse(JSON.parse(await readResponseText(response, 1_000_000))))
    .catch((cause: unknown): never => {
      throw configError(
        [
          `site: could not get the world's configuration from ${site}/network. ` +
            "The first start needs a running site that has a world.",
        ],
        cause,
      );
    });
  mkdirSync(directory, { recursive: true });
  writeFileSync(`${file}.partial`, JSON.stringify(network), { flush: true });
  renameSync(`${file}.partial`, file);
  return network;
}
