import * as z from "zod";
import type { BotRoster } from "../../protocol/api/bots";
import { labelFault } from "../../protocol/names";
import type { RelayerConfig } from "../../relayer/config/config";
import { keySchema } from "../../relayer/config/keySchema";
import type { VisitorRpcConfig } from "../../runtime/chain/endpoints/visitorRpc";
import { nativeAmount } from "../../runtime/config/values";
import { portSetting, postgresSetting } from "../site/sharedSettings";

const PERCENT = "must be greater than 0 and at most 100";

const count = z.int("expected a whole number").min(1, "must be at least 1");

export const nameLabel = z
  .string()
  .refine(
    (label) => !labelFault(label),
    "expected 3 to 32 characters: a-z, 0-9 and single hyphens that are not at either end",
  );

/** Schema of the sponsor's limits. Amounts parse to wei. */
export const sponsorSettings = z.strictObject({
  dailyAccounts: count
    .default(10_000)
    .describe("Maximum number of accounts that the sponsor opens per day. Each costs one wei."),
  accountsPerIp: count
    .default(500)
    .describe("Maximum number of accounts that the sponsor opens per day for one IP address."),
  gift: nativeAmount
    .refine((wei) => wei > 0n, "must be greater than 0")
    .prefault(0.002)
    .describe(
      "On a test network, the amount given once to a player who cannot afford a wager. BSC mainnet has no gifts.",
    ),
  dailyGifts: nativeAmount.prefault(0.4).describe("Daily budget for gifts."),
  dailyGas: nativeAmount
    .prefault(0.02)
    .describe(
      "Daily gas budget for claiming withdrawals, and for fast withdrawals whose fee does not cover their gas. " +
        "Forced transactions, quests, names and reverted fast withdrawals each have a separate budget of the same " +
        "size.",
    ),
  ipPercent: z
    .number(PERCENT)
    .positive(PERCENT)
    .max(100, PERCENT)
    .default(20)
    .describe("Percentage of the budgets for gifts, quests and names that one IP address can use."),
  exitFee: nativeAmount
    .prefault(0.00003)
    .describe(
      "Flat fee for a fast withdrawal, in addition to 0.1% of the amount. The default covers the gas to pay the " +
        "withdrawal and claim it later, at 0.1 gwei.",
    ),
  maxFastWithdrawal: nativeAmount
    .prefault(0.25)
    .describe(
      "Largest withdrawal that the sponsor pays early. The sponsor gets the funds back after the challenge " +
        "period.",
    ),
  domain: nameLabel.optional().meta({
    description:
      "A name that the sponsor's account owns. Each player can register one free name under it, such as " + "ada@dice.",
    example: "dice",
  }),
  forceAfterSeconds: z
    .int("expected a whole number of seconds")
    .min(1, "must be at least 1")
    .max(600, "must be at most 600")
    .default(60)
    .describe(
      "Number of seconds that the sequencer has to post a transaction before the sponsor forces it through layer " +
        "1.",
    ),
});

export const sponsorSection = sponsorSettings
  .extend({
    sender: keySchema.meta({
      description: "Key that pays for players. Do not use it for anything else.",
      example: { keystore: "keys/sponsor.json", passwordFile: "keys/sponsor.password" },
    }),
    port: portSetting,
    postgres: postgresSetting.meta({
      description:
        "Separate PostgreSQL database and user for the sponsor. Anyone who can write to its tables can spend its " +
        "balance. The environment variable SPONSOR_DATABASE_URL overrides this setting.",
      example: "postgres://sponsor:password@host:5432/sponsor",
    }),
  })
  .describe("The sponsor, which pays so that people can play without owning BNB.");

export interface SponsorConfig extends Readonly<z.output<typeof sponsorSettings>> {
  /**
   * Relayer configuration with which the sponsor runs as a challenger of the home chain's rollup. It includes the key,
   * the database, the RPC endpoints and the port.
   */
  readonly relayer: RelayerConfig;
  readonly visitorRpc: VisitorRpcConfig;
  /** Path of the file that marks a restored database (see `restorePoint`). */
  readonly restoreMarker: string;
  /** Address of `RollupVault`. */
  readonly vault: string;
  /** Address of `GameQuests`. */
  readonly quests: string;
  /** Address of `Names`. If the deployment has none, the sponsor offers no free names. */
  readonly names: string | undefined;
  /** URL of the sequencer. */
  readonly sequencer: string;
  /** IDs of the site's games, which the sponsor lists on layer 2. */
  readonly games: readonly number[];
  /** The site's bots, whose games count toward no quest. */
  readonly bots?: BotRoster;
  /** The site's standard wager in wei. A player whose balance covers it gets no gift. */
  readonly stake: bigint;
}
