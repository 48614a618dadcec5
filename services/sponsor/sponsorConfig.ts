import * as z from "zod";
import type { BotRoster } from "../../protocol/api/bots";
import { labelFault } from "../../protocol/names";
import type { RelayerConfig } from "../../relayer/config/config";
import type { VisitorRpcConfig } from "../../runtime/chain/endpoints/visitorRpc";
import { nativeAmount } from "../../runtime/config/values";
import { portSetting, postgresSetting, senderSetting } from "../site/sharedSettings";

const PERCENT = "must be greater than 0 and at most 100";

const count = z.int("expected a whole number").min(1, "must be at least 1");

export const nameLabel = z
  .string()
  .refine(
    (label) => !labelFault(label),
    "expected 3 to 32 characters: a-z, 0-9 and single hyphens that are not at either end",
  );

/** Schema of the sponsor's limits, documented in `../config.example.yaml`. Amounts parse to wei. */
export const sponsorSettings = z.strictObject({
  dailyAccounts: count.default(10_000),
  accountsPerIp: count.default(500),
  gift: nativeAmount.refine((wei) => wei > 0n, "must be greater than 0").prefault(0.002),
  dailyGifts: nativeAmount.prefault(0.4),
  dailyGas: nativeAmount.prefault(0.02),
  ipPercent: z.number(PERCENT).positive(PERCENT).max(100, PERCENT).default(20),
  exitFee: nativeAmount.prefault(0.00003),
  maxFastWithdrawal: nativeAmount.prefault(0.25),
  domain: nameLabel.optional(),
  forceAfterSeconds: z
    .int("expected a whole number of seconds")
    .min(1, "must be at least 1")
    .max(600, "must be at most 600")
    .default(60),
});

export const sponsorSection = sponsorSettings.extend({
  sender: senderSetting,
  port: portSetting,
  postgres: postgresSetting,
});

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
