import { expect } from "chai";
import { Wallet, id } from "ethers";
import { NETWORK_KEYS, networkSettings } from "../../deploy/networkFile";
import { liveParameters } from "../../deploy/parameters";
import type { Environment } from "../../deploy/parameters/environment";
import { checkExposure, exposureOf } from "../../deploy/parameters/exposure";
import { COS, COS_SUPPLY } from "../../deploy/parameters/token";
import { DAY } from "../../protocol/durations";
import { thrownBy } from "../support/expectError";

const NOW = 1_800_000_000n;
const daysAgo = (days: bigint): string => `${NOW - days * DAY}`;

/** Returns the mainnet's parameters, with an account for each required setting that the file leaves empty. */
function parameters(change: Environment = {}, chainId = 56n) {
  const { settings } = networkSettings("bsc", { COS_START: `${NOW}`, ...change });
  const { message } = thrownBy(() => liveParameters("bsc", chainId, settings));
  const missing = NETWORK_KEYS.filter((key) => message.includes(`${key}: is missing`));
  const accounts = Object.fromEntries(missing.map((key) => [key, new Wallet(id(key)).address]));
  return liveParameters("bsc", chainId, { ...settings, ...accounts });
}

describe("checkExposure: COS that the token plan unlocks soon after launch", () => {
  it("reports 6.9% of the supply after 30 days with the mainnet settings [TOKEN-8]", () => {
    const [summary, ...cautions] = checkExposure(parameters(), NOW);
    expect(summary).to.contain("69041095 COS (6.9%");
    expect(cautions).to.deep.equal([]);
  });

  it("counts exactly the total supply once everything has vested", () => {
    expect(exposureOf(parameters().token!, NOW, 10_000n * DAY).total).to.equal(COS_SUPPLY);
  });

  it("counts the whole validator reward budget as released in the first four years if the schedule can still be changed", () => {
    const released = (days: bigint) => {
      const { token } = parameters({ RELEASE_START: `${NOW + days * DAY}` });
      return exposureOf(token!, NOW, (days + 1_460n) * DAY).validators / COS;
    };
    expect([released(179n), released(180n)]).to.deep.equal([125_000_000n, 250_000_000n]);
  });

  const excessive: Readonly<Record<string, Environment>> = {
    "vesting that started half a year ago": { COS_START: daysAgo(180n) },
    "validator rewards whose start is backdated by two years": { RELEASE_START: daysAgo(730n) },
    "an airdrop that is unlocked at launch": { AIRDROP_RESERVE: "200000000:0:1460" },
    "a reserve that vests in a month": { ECOSYSTEM_RESERVE: "0:100000000:30" },
    "node staking rewards that are paid out within a month": { NODE_REWARDS: "90000000:30" },
    "an investor allocation that vests in a month": { INVESTORS_VESTING: "0:30" },
  };
  for (const [what, change] of Object.entries(excessive)) {
    it(`throws on mainnet and warns on a testnet if the plan unlocks too much through ${what} [TOKEN-8]`, () => {
      expect(thrownBy(() => checkExposure(parameters(change), NOW)).message).to.contain("the limit is 100000000");
      expect(checkExposure(parameters(change, 97n), NOW)).to.have.lengthOf(2);
    });
  }

  it("throws even on a testnet if the configured period of COS staking rewards has already ended", () => {
    const late = parameters({ COS_START: daysAgo(1n), COS_STAKING_REWARDS: "60000000:1" }, 97n);
    expect(thrownBy(() => checkExposure(late, NOW)).key).to.equal("COS_STAKING_REWARDS");
  });
});
