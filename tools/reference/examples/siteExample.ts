import { chainSchema } from "../../../relayer/config/chainSchema";
import { WEB_PORT } from "../../../services/site/sharedSettings";
import { siteSchema } from "../../../services/supervisor/config/siteSchema";
import { SUPERVISOR } from "../../../services/supervisor/declaration";
import { SERVICE_LIST } from "../../../services/supervisor/services";
import type { ExampleLayout } from "./exampleWriter";

/** The chain settings that a site's example repeats from the relayer's. */
const CHAIN_KEYS = ["name", "deployment", "rpcUrls", "votes", "forks", "quorumFallback", "maxBlobGasPriceGwei"];

const defaultPorts = SERVICE_LIST.map(({ declaration }) => declaration)
  .filter(({ portOffset }) => portOffset > 0)
  .map(({ name, portOffset }) => [`${name}.port`, WEB_PORT + portOffset] as const);

export const SITE_EXAMPLE: ExampleLayout = {
  schema: siteSchema,
  introduction:
    "Example site configuration that documents every setting. To generate a short file with only the necessary " +
    "settings, use the `site init` command.\n" +
    "The file has three parts: common settings, optional features and tuning. A section that has both common and " +
    "tuning keys lists its common keys first. Only `chains`, `sequencer` and `sponsor` are required.\n" +
    'Commented-out keys show their default values, or an example if they start with "e.g.". The example of each ' +
    "service's port is its default. Amounts are in BNB, not wei. Relative paths are resolved against this file's " +
    "directory.\n" +
    "Paths that start with docs/ are in the folder of COS GameNet, which is node_modules/cos-gamenet if you use its " +
    "npm package.",
  parts: [
    {
      heading: "Common settings\nReview these when you set up a site. See docs/guides/operate/host-site.md.",
      keys: [
        "name",
        "origin",
        "filesOrigin",
        "tokenSecretFile",
        "shopkeeper",
        "wagers",
        "links",
        "keeper",
        "peers",
        "chains",
        "sequencer",
        "sponsor",
        "files",
        "proxy",
        "web",
      ],
    },
    {
      heading: "Optional features\nA site works without any of these.",
      keys: ["tournaments", "tokens", "identity", "postgres", "machines"],
    },
    {
      heading:
        "Tuning\n" +
        "The defaults suit most sites. Change these settings only if a guide, an alert or `doctor` gives you " +
        "a reason to.",
    },
  ],
  set: [
    "chains.name",
    "chains.deployment",
    "chains.rpcUrls",
    "chains.votes",
    "sequencer.sender",
    "sponsor.sender",
    "files.maxBytes",
    "web.host",
    "web.proxies",
    "nostr.visitors",
  ],
  explainedKey: "sequencer.sender",
  omitted: Object.keys(chainSchema.shape)
    .filter((key) => !CHAIN_KEYS.includes(key))
    .map((key) => `chains.${key}`),
  commonKeys: {
    chains: [
      "name",
      "deployment",
      "rpcUrls",
      "votes",
      "visitorRpcUrl",
      "title",
      "nativeSymbol",
      "walletRpc",
      "lockboxes",
    ],
    sequencer: ["sender", "postgres", "takeOver"],
    sponsor: ["sender", "domain", "postgres"],
    files: ["listed", "denylist", "owner", "peers", "s3", "seeding"],
    proxy: ["acme", "certificate", "filesCertificate", "front"],
    web: ["host", "port", "proxies", "passkeyDomain", "airdrops"],
  },
  examples: {
    ...Object.fromEntries(defaultPorts),
    "monitor.port": WEB_PORT + SUPERVISOR.portOffset,
    "chains.votes": { trustedBlock: `0x${"c".repeat(64)}` },
  },
};
