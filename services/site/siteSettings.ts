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
  symbol: label,
  decimals: z.int().min(0).max(36),
  asset: z.int().positive().optional(),
  contracts: z.array(
    z.strictObject({ chainId: z.int().positive(), address: addressSetting, exchange: addressSetting.optional() }),
  ),
});

const tournament = z
  .strictObject({
    game: z.union([z.int().positive(), z.enum(GAMES)], `expected a game's number, or one of ${GAMES.join(", ")}`),
    from: textSetting((text) => Number(parseTime(text)), "expected a time such as 2027-01-31T18:00:00Z"),
    minutes: z.int().min(1).max(1_440),
  })
  .transform(({ game, from, minutes }) => ({ gameId: game, from, until: from + 60 * minutes }));

const wagers = z.strictObject({
  enabled: z.boolean("expected true or false").default(true),
  minimumAge: z.int("expected an age in years, such as 18").min(1).max(99).optional(),
});

const link = z.url({ protocol: /^https$/, error: "expected a URL that starts with https://" }).max(300);
const links = z.strictObject({
  terms: link.optional(),
  contact: z
    .union([link, z.email().transform((email) => `mailto:${email}`)], "expected an email address or an https:// URL")
    .optional(),
  developerGuide: link.optional(),
  source: link.optional(),
});

/** Schema of the settings in `site.yaml` that are not in the section of a process. */
export const siteSettings = z.strictObject({
  name: label.optional(),
  origin: publicOrigin.optional(),
  filesOrigin: publicOrigin.optional(),
  tokenSecretFile: z.string().min(1).optional(),
  chains: z.array(siteChainSchema).min(1, "must list at least the home chain").max(255),
  directory: z.string().min(1).default("data/site"),
  postgres: postgresSetting,
  machines: machinesSchema,
  stake: nativeAmount.transform(floorAmount).prefault(0.001),
  certifiedAbove: nativeAmount.prefault(0.1),
  wagers: wagers.prefault({}),
  links: links.prefault({}),
  games: z.record(z.enum(GAMES), z.int().positive()).optional(),
  tournaments: z.array(tournament).max(20).default([]),
  shopkeeper: addressSetting.optional(),
  tokens: z.array(token).default([]),
  pollMs: rollup.unwrap().shape.pollMs,
  snapshotHours: rollup.unwrap().shape.snapshotHours,
  peers: peers.unwrap().default({ static: [], fromRegistry: true }),
  logLevel,
});

export type SiteSettings = z.output<typeof siteSettings>;
