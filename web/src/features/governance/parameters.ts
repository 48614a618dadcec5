import type { KnownEventName } from "../../../../protocol/abi/all";
import { GAME_REGISTRY } from "../../../../protocol/abi/gameRegistry";
import { MARKETPLACE } from "../../../../protocol/abi/marketplace";
import { RELEASE_SCHEDULE } from "../../../../protocol/abi/releaseSchedule";
import { REVENUE_SPLITTER } from "../../../../protocol/abi/revenueSplitter";
import { timeOf } from "../../chain/chain";
import { gather, upTo } from "../../chain/position";
import type { Site } from "../../chain/site";
import type { ActionName } from "./actions";
import { t } from "../../ui/language";
import { amountText, dayText, percentText } from "../../ui/text";

/** Number of issuance phases. Mirrors `PHASES` in `EmissionSchedule`. */
const PHASES = 7n;
/**
 * A revenue period far in the future. Querying it returns the most recently set revenue share for node stakes, even if
 * that share has not taken effect yet.
 */
const LATER_EPOCH = 2n ** 64n;

/**
 * One displayed value of a governance parameter. A parameter can have several, such as one per token or issuance phase.
 */
export interface Setting {
  readonly name: string;
  readonly value: string;
  /**
   * Values to prefill in the form for a proposal that changes this setting. Undefined if the setting can no longer be
   * changed.
   */
  readonly fields: Readonly<Record<string, string>> | undefined;
}

export interface Parameter {
  readonly title: string;
  /** Name of the proposal action that changes the parameter. */
  readonly action: ActionName;
  /** The event emitted when the parameter changes. Its first arguments are those of the action. */
  readonly event: KnownEventName;
  read(site: Site): Promise<{ readonly bounds: string; readonly settings: readonly Setting[] }>;
}

const between = (min: bigint, max: bigint): string =>
  t("From {least} to {most}.", { least: percentText(min), most: percentText(max) });
const one = (name: string, bps: bigint): readonly Setting[] => [{ name, value: percentText(bps), fields: {} }];

/** The protocol parameters that a governance proposal can change. */
export const PARAMETERS: readonly Parameter[] = [
  {
    title: t("Marketplace fee"),
    action: "Marketplace.setFee",
    event: "FeeSet",
    async read(site) {
      const market = site.contract("Marketplace", MARKETPLACE);
      const [fee, max] = await Promise.all([market.read("feeBps"), site.constant(market, "MAX_FEE_BPS")]);
      return { bounds: between(0n, max), settings: one(t("Of each sale"), fee) };
    },
  },
  {
    title: t("Game revenue split"),
    action: "GameRegistry.setShares",
    event: "SharesSet",
    async read(site) {
      const shares = await site.contract("GameRegistry", GAME_REGISTRY).read("currentShares");
      const setting = {
        name: t("Developer / stakers / treasury"),
        value: [shares.developerBps, shares.stakersBps, shares.treasuryBps].map(percentText).join(" / "),
        fields: {},
      };
      return {
        bounds: t("The shares add up to 100%. Each game keeps the split that applied when it was registered."),
        settings: [setting],
      };
    },
  },
  {
    title: t("Node stakes’ share"),
    action: "RevenueSplitter.setNodeShare",
    event: "NodeShareSet",
    async read(site) {
      const share = await site.contract("RevenueSplitter", REVENUE_SPLITTER).read("nodeShareBps", [LATER_EPOCH]);
      return { bounds: between(0n, 10_000n), settings: one(t("Of the stakers’ revenue"), share) };
    },
  },
  {
    title: t("Revenue tokens"),
    action: "RevenueSplitter.setTokenAllowed",
    event: "TokenAllowed",
    read: async (site) => ({
      bounds: t("Any token can be accepted. Revenue that was already credited is not affected."),
      settings: await gather(site.tokensOn(site.home), async ({ symbol: name, address: token }) => {
        const isAllowed = await site.contract("RevenueSplitter", REVENUE_SPLITTER).read("isTokenAllowed", [token]);
        return [{ name, value: isAllowed ? t("yes") : t("no"), fields: { token, allowed: `${!isAllowed}` } }];
      }),
    }),
  },
  {
    title: t("Issuance to validators"),
    action: "ReleaseSchedule.setPhase",
    event: "PhaseSet",
    async read(site) {
      const schedule = site.contract("ReleaseSchedule", RELEASE_SCHEDULE);
      const [budget, now] = await Promise.all([site.constant(schedule, "BUDGET"), timeOf(site.home)]);
      const settings = await gather(upTo(PHASES), async (phase) => {
        const [total, start] = await schedule.read("phaseOf", [phase]);
        const name = t("Phase {phase}, from {day}", { phase, day: dayText(start) });
        return [{ name, value: amountText(total, site.cos), fields: now < start ? { phase: `${phase}` } : undefined }];
      });
      return {
        bounds: t("All phases together can release up to {budget}. Changes need 180 days' notice.", {
          budget: amountText(budget, site.cos),
        }),
        settings,
      };
    },
  },
];
