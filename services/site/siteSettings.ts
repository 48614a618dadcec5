import * as z from "zod";
import { GAMES } from "../../protocol/api/siteNetwork";
import { secureUrl } from "../../protocol/game/manifest";
import { parseTime } from "../../protocol/input/time";
import { floorAmount } from "../../protocol/layer2/wireFormat";
import { documentSchema } from "../../relayer/config/configSchema";
import { addressSetting, nativeAmount, textSetting } from "../../runtime/config/values";
import { machinesSchema } from "./layout";
import { label, postgresSetting } from "./sharedSettings";
import { siteChainSchema } from "./siteChain";

const publicOrigin = secureUrl.refine(
  (url) => URL.parse(url)?.origin === url,
  "expected an origin without a path, such as https://play.example",
);
const { peers, logLevel, rollup } = documentSchema.shape;

const token = z.strictObject({
  symbol: label.describe("Symbol of the token."),
  decimals: z.int().min(0).max(36).describe("Number of its decimals."),
  asset: z.int().positive().optional().describe("Its asset number, if the token is available on layer 2."),
  contracts: z
    .array(
      z.strictObject({
        chainId: z.int().positive().describe("ID of the chain."),
        address: addressSetting.describe("Address of the token on that chain."),
        exchange: addressSetting
          .optional()
          .describe(
            "The contract that bridges the token, which is either the bridgeable token (QSC) itself or its lockbox.",
          ),
      }),
    )
    .describe("The token's contracts, with one entry for each chain."),
});

const tournament = z
  .strictObject({
    game: z
      .union([z.int().positive(), z.enum(GAMES)], `expected a game's number, or one of ${GAMES.join(", ")}`)
      .describe("A game ID or the name of a sample game."),
    from: textSetting((text) => Number(parseTime(text)), "expected a time such as 2027-01-31T18:00:00Z").describe(
      "The time at which the tournament starts.",
    ),
    minutes: z.int().min(1).max(1_440).describe("The length of the tournament."),
  })
  .transform(({ game, from, minutes }) => ({ gameId: game, from, until: from + 60 * minutes }));

const wagers = z.strictObject({
  enabled: z
    .boolean("expected true or false")
    .default(true)
    .describe(
      "Set this to false to offer only free tables. The lobby and this site's sequencer then reject every wager.",
    ),
  minimumAge: z
    .int("expected an age in years, such as 18")
    .min(1)
    .max(99)
    .optional()
    .describe("Players must confirm that they have reached this age before their first wager."),
});

const link = z.url({ protocol: /^https$/, error: "expected a URL that starts with https://" }).max(300);
const links = z.strictObject({
  terms: link.optional().describe("URL of your terms of use."),
  contact: z
    .union([link, z.email().transform((email) => `mailto:${email}`)], "expected an email address or an https:// URL")
    .optional()
    .describe("An email address or a URL."),
  developerGuide: link
    .optional()
    .describe("URL of the guide for game developers. Without it, the footer links to a section of the help page."),
  source: link
    .optional()
    .describe("URL of the source code. Without it, the footer links to a section of the help page."),
});

/** Schema of the settings in `site.yaml` that are not in the section of a process. */
export const siteSettings = z.strictObject({
  name: label.optional().meta({
    description: "Name of the site in the web app. Defaults to the name of the home chain.",
    example: "My arcade",
  }),
  origin: publicOrigin.optional().meta({
    description:
      "The origin at which players reach the site, which is required on a live chain. The sequencer probes it, " +
      "and suspends timeouts while it is unreachable.",
    example: "https://play.example",
  }),
  filesOrigin: publicOrigin.optional().meta({
    description:
      "The origin that serves game boards and uploaded files. It must have its own registrable domain, so a " +
      "subdomain of `origin` is not enough. Without it, the site serves only its sample games. See " +
      "docs/guides/operate/host-site.md#serve-user-content-from-a-second-domain.",
    example: "https://play-files.example",
  }),
  tokenSecretFile: z
    .string()
    .min(1)
    .optional()
    .meta({
      description:
        "File with the secret that signs client tokens and seat tokens. It is created if it does not exist. The " +
        "reverse proxy needs the same secret, and so do all sites that share an origin. The default is " +
        "`token-secret` in `directory`.",
      example: "keys/token-secret",
    }),
  chains: z
    .array(siteChainSchema)
    .min(1, "must list at least the home chain")
    .max(255)
    .describe(
      "The home chain, followed by any remote chains that the wallet's bridge supports. Each entry also accepts " +
        "all chain settings of relayer/config.example.yaml. You can add chains and lockboxes at any time.",
    ),
  directory: z
    .string()
    .min(1)
    .default("data/site")
    .describe(
      "Directory of the services' data. The data of the sequencer, the Nostr relay and the identity service " +
        "cannot be rebuilt from the chain, and neither can the sponsor's quest progress. Uploaded files can be " +
        "restored only from another copy. See docs/guides/operate/backup.md.",
    ),
  postgres: postgresSetting.meta({
    description:
      "PostgreSQL database for all services except the sequencer, the keeper and files. Several sites can share " +
      "it. The environment variable DATABASE_URL overrides this setting. By default, each service uses a SQLite " +
      "file. Every database connection to another host uses verified TLS. For a private certificate authority, " +
      "add `?sslrootcert=keys/database-ca.pem` to the URL. See docs/guides/operate/postgresql.md.",
    example: "postgres://user:password@host:5432/database",
  }),
  machines: machinesSchema.meta({
    description:
      "The machines that run this site together, all with the same configuration file. A machine finds its " +
      "entry by its network interfaces, or by the environment variable SITE_MACHINE. See " +
      "docs/guides/operate/several-machines.md.",
    example: [
      { address: "10.0.0.1", roles: ["proxy", "web", "sequencer"] },
      { address: "10.0.0.2", roles: ["web", "sequencer"] },
    ],
  }),
  stake: nativeAmount
    .transform(floorAmount)
    .prefault(0.001)
    .describe(
      "Maximum wager at a table. Players choose between a free table, a fast table whose wager is also limited by " +
        "the sequencer's `fastStakes`, and a table with this wager and one hour per move.",
    ),
  certifiedAbove: nativeAmount
    .prefault(0.1)
    .describe(
      "If the wager is higher than this, the web app reveals a player's secret choice only after the validators " +
        "have certified all players' commitments. Each reveal then has to wait for a batch.",
    ),
  wagers: wagers.prefault({}).meta({
    description: "Restrictions on wagers. See docs/guides/operate/host-site.md#restrict-wagers.",
    example: { enabled: true, minimumAge: 18 },
  }),
  links: links.prefault({}).meta({
    description: "Links in the web app's footer.",
    example: { terms: "https://example.com/terms", contact: "help@example.com" },
  }),
  games: z
    .record(z.enum(GAMES), z.int().positive())
    .optional()
    .meta({
      description: "IDs of the sample games. Defaults to the games that the sponsor's account has registered.",
      example: { TicTacToe: 2, RockPaperScissors: 3, LiarsDice: 4, Heist: 5, Putt: 6, LightCycles: 7 },
    }),
  tournaments: z
    .array(tournament)
    .max(20)
    .prefault([])
    .meta({
      description:
        "Tournaments, which are periods during which a game's free tables award points. The game's page shows the " +
        "current or next tournament, or else one that ended within the last day.",
      example: [{ game: "Heist", from: "2027-01-31T18:00:00Z", minutes: 60 }],
    }),
  shopkeeper: addressSetting.optional().meta({
    description:
      "Account that can define and sell the sample games' items with `cos-gamenet items`. This setting is " +
      "applied only on the first start, when the games are registered. After a later change, `run` and `doctor` " +
      "say how to apply it.",
    example: "0x1111111111111111111111111111111111111111",
  }),
  tokens: z
    .array(token)
    .prefault([])
    .describe(
      "Tokens to show in the web app in addition to COS and the tokens of the lockboxes in the deployment file.",
    ),
  pollMs: rollup
    .unwrap()
    .shape.pollMs.describe(
      "Interval at which the sequencer and the sponsor poll the rollup contract, in milliseconds.",
    ),
  snapshotHours: rollup
    .unwrap()
    .shape.snapshotHours.describe(
      "Interval at which the sequencer and the sponsor write a snapshot of layer 2's final state, in hours. Each " +
        "retains its two newest snapshots in `directory`, and starts from one if its state is lost.",
    ),
  peers: peers
    .unwrap()
    .default({ static: [], fromRegistry: true })
    .describe(
      "Relayers from which snapshots and signatures are fetched. With `fromRegistry`, this machine sends requests " +
        "to URLs that the validators choose. It is true only if you omit `peers`, or set it there.",
    ),
  logLevel,
});

export type SiteSettings = z.output<typeof siteSettings>;
