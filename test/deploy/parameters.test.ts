import { expect } from "chai";
import { Wallet, ZeroAddress, id } from "ethers";
import { LIVE_DELAYS, liveParameters, type DeploymentParameters } from "../../deploy/parameters";
import { Problems } from "../../deploy/parameters/problems";
import { rehearsalOwners } from "../../deploy/rehearsal";
import { NETWORK_KEYS } from "../../deploy/networkFile";
import { applyLaunchRules, cautionsOf, validateParameters } from "../../deploy/validateParameters";
import { thrownBy } from "../support/expectError";
import { WORK_RATES } from "../../protocol/layer2/batches/batchRateLimiter";
import { allowsFasterRates, derivedRates, requireFollowable } from "../../deploy/parameters/followerShare";

const account = (name: string): string => new Wallet(id(name)).address;
const DEV = "0xf39Fd6e51aad88F6F4ce6aB8827279cffFb92266";
const DEPLOYER = account("deployer");
const OPERATORS = ["a", "b", "c", "d"].map(account);
const HOME = {
  MULTISIG: account("multisig"),
  GUARDIAN: account("guardian"),
  SECURITY_COUNCIL: account("council"),
  GENESIS_OPERATORS: OPERATORS.join(","),
  CONTRIBUTORS: account("contributors"),
  ADVISORS: account("advisors"),
  INVESTORS: account("investors"),
  COS_START: "1800000000",
};
const BUSINESS = {
  MULTISIG: HOME.MULTISIG,
  GUARDIAN: HOME.GUARDIAN,
  SECURITY_COUNCIL: HOME.SECURITY_COUNCIL,
  GENESIS_EPOCH: "1",
  GENESIS_VALID_UNTIL: "1900000000",
  GENESIS_SIGNERS: OPERATORS.join(","),
};

function parameters(change: Readonly<Record<string, string>> = {}, network = "bscTestnet"): DeploymentParameters {
  const base = network === "custom" ? BUSINESS : HOME;
  const read = liveParameters(network, network === "custom" ? 5_611n : 97n, { ...base, ...change });
  validateParameters(read, DEPLOYER);
  return read;
}

describe("liveParameters: deployment parameters for a live network", () => {
  it("reads the multisig, genesis operators and lanes from environment variables", () => {
    const home = parameters({ LANES: `56:${DEV}` });
    expect(home.multisig).to.equal(HOME.MULTISIG);
    expect(home.registry?.genesisOperators).to.deep.equal(OPERATORS);
    expect(home.registry?.treasury).to.equal(HOME.MULTISIG);
    expect(home.genesis.epoch).to.equal(0n);
    expect(home.lanes.map(({ chainId, gateway }) => [chainId, gateway])).to.deep.equal([[56n, DEV]]);
  });

  it("warns if the number of initial validators (GENESIS_OPERATORS) only just equals the minimum number of signers", () => {
    expect(cautionsOf(parameters())).to.have.lengthOf(1);
    expect(cautionsOf(parameters({ GENESIS_OPERATORS: [...OPERATORS, account("e")].join(",") }))).to.deep.equal([]);
    expect(cautionsOf({ ...parameters(), live: false })).to.deep.equal([]);
    expect(cautionsOf(parameters({}, "custom"))).to.deep.equal([]);
  });

  it("warns if ADMISSION_BPS, the share of votes needed to admit a validator, is not above two thirds", () => {
    const GENESIS_OPERATORS = [...OPERATORS, account("e")].join(",");
    const cautions = (ADMISSION_BPS: string) => cautionsOf(parameters({ GENESIS_OPERATORS, ADMISSION_BPS }));
    expect(cautions("5000").join()).to.contain("ADMISSION_BPS").and.contain("one half");
    expect(cautions("6666")).to.have.lengthOf(1);
    expect(cautions("6667")).to.deep.equal([]);
  });

  it("rejects the risky settings for a new deployment, except those that a test network may have", () => {
    const rejected = (chainId: bigint, change: Readonly<Record<string, string>> = {}): readonly string[] => {
      const problems = new Problems();
      applyLaunchRules(liveParameters("bsc", chainId, { ...HOME, ...change }), problems.invalid);
      return problems.keys;
    };
    const five = { GENESIS_OPERATORS: [...OPERATORS, account("e")].join() };
    expect(rejected(56n)).to.deep.equal(["GENESIS_OPERATORS"]);
    expect(rejected(56n, five)).to.deep.equal([]);
    expect(rejected(56n, { ...five, MIN_SIGNERS: "5" })).to.deep.equal(["GENESIS_OPERATORS"]);
    expect(rejected(56n, { ...five, ADMISSION_BPS: "6666" })).to.deep.equal(["ADMISSION_BPS"]);
    expect(rejected(56n, { ...five, ADMISSION_BPS: "7500" })).to.deep.equal([]);
    const shared = { GUARDIAN: HOME.MULTISIG };
    expect(rejected(204n, shared)).to.deep.equal(["GUARDIAN", "GENESIS_OPERATORS"]);
    expect(rejected(5_611n, { ...shared, ALLOW_EOA_MULTISIG: "true" })).to.deep.equal([]);
    expect(rejected(97n, { ...shared, ADMISSION_BPS: "5000" })).to.deep.equal(["ADMISSION_BPS"]);
  });

  it("rejects an owner of the rehearsal's Safes as the guardian", () => {
    const GUARDIAN = rehearsalOwners("council")[0]!.address;
    expect(thrownBy(() => parameters({ GUARDIAN })).key).to.equal("GUARDIAN");
  });

  it("warns if the guardian and the multisig are the same account", () => {
    const [caution, ...others] = cautionsOf(parameters({ GUARDIAN: HOME.MULTISIG }, "custom"));
    expect(caution).to.contain("GUARDIAN");
    expect(others).to.deep.equal([]);
  });

  it("warns if the multisig, guardian and security council are not distinct accounts, and throws on mainnet", () => {
    const onMainnet = (change: Readonly<Record<string, string>>) => (): void =>
      validateParameters(liveParameters("bsc", 56n, { ...HOME, ...change }), DEPLOYER);
    onMainnet({})();
    for (const [key, other] of [
      ["GUARDIAN", HOME.MULTISIG],
      ["SECURITY_COUNCIL", HOME.MULTISIG],
      ["SECURITY_COUNCIL", HOME.GUARDIAN],
    ] as const) {
      const cautions = cautionsOf(parameters({ [key]: other }, "custom"));
      expect(cautions.map((caution) => caution.split(" ")[0])).to.deep.equal([key]);
      expect(thrownBy(onMainnet({ [key]: other })).key).to.equal(key);
    }
    expect(thrownBy(onMainnet({ ALLOW_EOA_MULTISIG: "true" })).key).to.equal("ALLOW_EOA_MULTISIG");
  });

  it("lists all missing settings in one error", () => {
    const missing = (network: string): readonly string[] => {
      const { message } = thrownBy(() => liveParameters(network, 97n, {}));
      return message.split("\n").map((line) => line.split(": is missing: ")[0] ?? "");
    };
    expect(missing("bscTestnet")).to.have.members(Object.keys(HOME));
    expect(missing("custom")).to.have.members(Object.keys(BUSINESS));
  });

  it("lists every malformed setting exactly once", () => {
    const unread = ["HOME_CHAIN", "APPS", "DEPLOYMENT_SALT", "ITEM_LOCKBOX", ...Object.keys(BUSINESS).slice(3)];
    const keys = NETWORK_KEYS.filter((key) => !unread.includes(key));
    const { message } = thrownBy(() => parameters(Object.fromEntries(keys.map((key) => [key, "x"]))));
    expect(message.split("\n").map((line) => line.split(":")[0])).to.have.members(keys);
  });

  it("does not ask for the home chain's values if HOME_CHAIN is malformed", () => {
    const { message } = thrownBy(() => liveParameters("bscTestnet", 97n, { ...BUSINESS, HOME_CHAIN: "ture" }));
    expect(message.split("\n")).to.have.lengthOf(1);
  });

  it("accepts a delay below the standard one only on a test chain", () => {
    const remote = parameters({}, "custom");
    for (const name of ["admin", "lanes", "timelock"] as const) {
      const delays = { ...LIVE_DELAYS, [name]: LIVE_DELAYS[name] - 1n };
      const on = (chainId: bigint) => () => validateParameters({ ...remote, delays, chainId }, DEPLOYER);
      for (const chainId of [56n, 204n, 5_611n]) expect(thrownBy(on(chainId)).key).to.equal(`delays.${name}`);
      for (const chainId of [97n, 31_340n]) expect(on(chainId)).to.not.throw();
    }
  });

  it("reads lane fees from LANE_FEES, and uses default fees if it is unset", () => {
    const fees = (change: Readonly<Record<string, string>>) =>
      parameters({ LANES: `56:${DEV}`, ...change }).lanes[0]?.fees;
    expect(fees({})).to.deep.equal({ base: 10_000_000n, perGas: 100n, perByte: 6_400n });
    expect(fees({ LANE_FEES: "1:2:3" })).to.deep.equal({ base: 1n, perGas: 2n, perByte: 3n });
  });

  it("treats a custom network as a remote chain and sorts its genesis signers in ascending order", () => {
    const business = parameters({}, "custom");
    expect(business.registry).to.equal(undefined);
    const signers = business.genesis.signers.map(BigInt);
    expect(signers).to.deep.equal([...signers].sort((a, b) => (a < b ? -1 : 1)));
  });

  it("reads vesting schedules in days, and uses the default schedules if they are unset", () => {
    const { token } = parameters({ ADVISORS_VESTING: "30:60" });
    const start = 1_800_000_000n;
    const day = 86_400n;
    expect(token?.vesting).to.deep.equal({
      contributors: { beneficiary: HOME.CONTRIBUTORS, start, cliff: 365n * day, duration: 1_460n * day },
      advisors: { beneficiary: HOME.ADVISORS, start, cliff: 30n * day, duration: 60n * day },
      investors: { beneficiary: HOME.INVESTORS, start, cliff: 180n * day, duration: 730n * day },
    });
    expect(parameters({}, "custom").token).to.equal(undefined);
  });

  it("reads a time, a duration and an amount in their other spellings", () => {
    const written = { COS_START: "2027-01-15T08:00Z", CHALLENGE_DAYS: "2w", BNB_DEPOSIT_CAP: "1 000 BNB" };
    const plain = { COS_START: "1800000000", CHALLENGE_DAYS: "14", BNB_DEPOSIT_CAP: "1000" };
    expect(parameters(written)).to.deep.equal(parameters(plain));
  });

  it("reads the validator reward budget in whole COS, and defaults to 250 million", () => {
    const usual = { budget: 250_000_000n * 10n ** 18n, start: 1_800_000_000n };
    expect(parameters().token?.release).to.deep.equal(usual);
    const other = parameters({ RELEASE_BUDGET: "5", RELEASE_START: "1810000000", ECOSYSTEM_RESERVE: "0:349999995:1" });
    expect(other.token?.release).to.deep.equal({ budget: 5n * 10n ** 18n, start: 1_810_000_000n });
  });

  it("configures COS staking with a 100 COS minimum and lock periods of up to two years, on the home chain only", () => {
    const day = 86_400n;
    expect(parameters({}).cosStaking).to.deep.equal({
      minimum: 100n * 10n ** 18n,
      cooldownSeconds: 7n * day,
      termSeconds: [0n, 90n * day, 180n * day, 365n * day, 730n * day],
      maxYearlyBps: 5_000n,
    });
    expect(parameters({}, "custom").cosStaking).to.equal(undefined);
  });

  it("reads reward limits and CELLULAR_PRICE, derives the sequencer bond from that price, and rejects a custom price on mainnet", () => {
    const change = { CELLULAR_PRICE: "1000000000", MIN_TAKEN_BPS: "7", MAX_YEARLY_BPS: "8" };
    const { registry, cosStaking, delegation, rollup } = parameters(change);
    expect(registry?.nodes).to.include({ cellularPrice: 10n ** 9n, minTakenBps: 7n });
    expect([cosStaking?.maxYearlyBps, delegation?.maxYearlyBps, rollup?.bond]).to.deep.equal([8n, 8n, 10n ** 11n]);
    const onBSC = (values: object) => () =>
      validateParameters(liveParameters("bsc", 56n, { ...HOME, ...values }), DEPLOYER);
    expect(onBSC({})).to.not.throw();
    expect(thrownBy(onBSC(change)).key).to.equal("CELLULAR_PRICE");
  });

  it("splits stakers' revenue 60% to BNB stakers by default, and reads that share, the treasury and tokens from the environment", () => {
    expect(parameters({}).revenue).to.deep.equal({ treasury: HOME.MULTISIG, nodeShareBps: 6_000n, tokens: [] });
    const change = { TREASURY: HOME.GUARDIAN, NODE_SHARE_BPS: "10000", REVENUE_TOKENS: HOME.ADVISORS };
    expect(parameters(change).revenue).to.deep.equal({
      treasury: HOME.GUARDIAN,
      nodeShareBps: 10_000n,
      tokens: [HOME.ADVISORS],
    });
    expect(parameters({}, "custom").revenue).to.equal(undefined);
  });

  it("reads the game revenue split and marketplace fee from the environment, and uses defaults if they are unset", () => {
    const usual = { developerBps: 7_000n, stakersBps: 2_000n, treasuryBps: 1_000n, marketFeeBps: 250n, samples: [] };
    expect(parameters({}).games).to.deep.equal(usual);
    expect(parameters({ GAME_SHARES: "6000:4000:0" }).games).to.deep.equal({
      ...usual,
      developerBps: 6_000n,
      stakersBps: 4_000n,
      treasuryBps: 0n,
    });
    expect(parameters({ MARKET_FEE_BPS: "1000" }).games).to.deep.equal({ ...usual, marketFeeBps: 1_000n });
    expect(parameters({ MARKET_FEE_BPS: "0" }).games).to.deep.equal({ ...usual, marketFeeBps: 0n });
    expect(parameters({}, "custom").games).to.equal(undefined);
  });

  it("sets the land price and complaint fee to 100 COS unless the environment overrides them", () => {
    const cos = 10n ** 18n;
    expect(parameters({}).apps.world).to.deep.equal({ landPrice: 100n * cos, complaintFee: 100n * cos });
    const given = { LAND_PRICE: "7", COMPLAINT_FEE: "9" };
    expect(parameters(given).apps.world).to.deep.equal({ landPrice: 7n * cos, complaintFee: 9n * cos });
    expect(parameters({}, "custom").apps.world).to.equal(undefined);
  });

  it("sets default prices for player names by length unless NAME_PRICES overrides them", () => {
    const inCos = (given: Record<string, string>) =>
      parameters(given).apps.people?.namePrices.map((wei) => wei / 10n ** 18n);
    expect(inCos({})).to.deep.equal([5_000n, 1_000n, 50n]);
    expect(inCos({ NAME_PRICES: "9:8:7" })).to.deep.equal([9n, 8n, 7n]);
  });

  it("reads the governor's voting rules from GOVERNOR_RULES, and uses defaults if it is unset", () => {
    const rules = parameters({ GOVERNOR_RULES: "1:2:3:4:5" }).apps.governance!;
    const days = { votingDelaySeconds: 3n * 86_400n, votingPeriodSeconds: 4n * 86_400n, delaySeconds: 5n * 86_400n };
    expect(rules).to.include({ threshold: 10n ** 18n, quorum: 2n * 10n ** 18n, ...days });
    expect(parameters({}).apps.governance).to.include({ quorum: 10n ** 25n });
  });

  it("defaults to a 100 BNB sequencer bond and a seven-day challenge period, and reads rollup overrides from the environment", () => {
    const usual = {
      bond: 100n * 10n ** 18n,
      challengeSeconds: 7n * 86_400n,
      openSeconds: 86_400n,
      rates: WORK_RATES,
      l1QueueGasPrice: 100_000_000n,
      bnbDepositCap: 100n * 10n ** 18n,
      cosDepositCap: 1_000_000n * 10n ** 18n,
      sequencer: undefined,
      repaid: HOME.MULTISIG,
      repaymentBps: 500n,
    };
    expect(parameters({}).rollup).to.deep.equal(usual);
    const sequencer = account("sequencer");
    expect(parameters({ SEQUENCER: sequencer }).rollup).to.deep.equal({ ...usual, sequencer, repaid: sequencer });
    const change = { SEQUENCER: sequencer, SEQUENCER_BOND: "5", CHALLENGE_DAYS: "10", L1_QUEUE_GAS_PRICE: "7" };
    expect(parameters({ ...change, POSTING_REPAYMENT_BPS: "8", POSTING_RECEIVER: HOME.ADVISORS }).rollup).to.deep.equal(
      {
        ...usual,
        bond: 5n * 10n ** 18n,
        challengeSeconds: 10n * 86_400n,
        l1QueueGasPrice: 7n,
        sequencer,
        repaid: HOME.ADVISORS,
        repaymentBps: 8n,
      },
    );
    expect(parameters({}, "custom").rollup).to.equal(undefined);
  });

  it("reads the rollup's deposit caps in whole tokens", () => {
    const { rollup } = parameters({ BNB_DEPOSIT_CAP: "250", COS_DEPOSIT_CAP: "1000000000000" });
    expect(rollup).to.include({ bnbDepositCap: 250n * 10n ** 18n, cosDepositCap: 10n ** 30n });
  });

  it("rejects rollup rate limits at which a relayer would spend over half of its time re-executing batches, according to benchmarks", () => {
    const live = parameters();
    const rollup = { ...live.rollup!, rates: { ...WORK_RATES, segmentMicros: 1n } };
    expect(thrownBy(() => validateParameters({ ...live, rollup }, DEPLOYER)).key).to.equal("rates.segment");
    validateParameters({ ...live, rollup, chainId: 31_337n }, DEPLOYER);

    const worstSegments = { empty: { micros: 1_000, work: 0 }, full: { micros: 1_900, work: 40_000 } };
    const costs = { followerBatchMs: 50, followerBlobMs: 5, worstSegments, rulesWorstGasPerSecond: 40e6 };
    const rates = {
      batchMicros: 100_000n,
      blobMicros: 10_000n,
      segmentMicros: 2_000n,
      gasPerMicro: 20n,
      leafMillis: 1n,
    };
    requireFollowable(rates, costs);
    const changes = {
      batch: { batchMicros: 99_999n },
      blob: { blobMicros: 9_999n },
      segment: { segmentMicros: 1_999n },
      rules: { gasPerMicro: 21n },
    };
    for (const [part, change] of Object.entries(changes)) {
      expect(thrownBy(() => requireFollowable({ ...rates, ...change }, costs)).key).to.equal(`rates.${part}`);
    }
    const slower = { ...costs, worstSegments: { ...worstSegments, full: { micros: 2_001, work: 40_000 } } };
    expect(thrownBy(() => requireFollowable(rates, slower)).key).to.equal("rates.segment");
    expect(thrownBy(() => requireFollowable(rates, { ...costs, followerBlobMs: undefined })).key).to.equal("rates");
  });

  it("derives rollup rate limits from benchmarks so that a relayer spends at most half of its time re-executing batches", () => {
    const worstSegments = { empty: { micros: 100, work: 0 }, full: { micros: 2_250, work: 100_000 } };
    const costs = { followerBatchMs: 1, followerBlobMs: 1, worstSegments, rulesWorstGasPerSecond: 68.8e6 };
    expect(derivedRates(costs)).to.deep.equal({ segmentMicros: 300, gasPerMicro: 21 });
    requireFollowable({ ...WORK_RATES, segmentMicros: 300n, gasPerMicro: 21n }, costs);
    expect(derivedRates({ ...costs, rulesWorstGasPerSecond: 36e6 })).to.include({ gasPerMicro: 16 });
    expect(derivedRates({ ...costs, worstSegments: undefined })).to.equal(undefined);
  });

  it("detects benchmark results that would let a deployment choose faster rollup rates", () => {
    const segmentsOf = (micros: number) => ({ full: { micros, work: 100_000 } });
    const saved = {
      followerBatchMs: 9,
      followerBlobMs: 6,
      worstSegments: segmentsOf(7_000),
      rulesWorstGasPerSecond: 20e6,
    };
    const faster = [
      { followerBatchMs: 4 },
      { followerBlobMs: 2 },
      { worstSegments: segmentsOf(3_000) },
      { rulesWorstGasPerSecond: 68e6 },
    ];
    for (const change of faster) {
      const changed = { ...saved, ...change };
      expect(allowsFasterRates(saved, changed)).to.equal(true);
      expect(allowsFasterRates(changed, saved)).to.equal(false);
    }
    expect(allowsFasterRates(saved, { ...saved, endToEndTps: 3_000 })).to.equal(false);
    expect(allowsFasterRates({}, saved)).to.equal(false);
  });

  it("reads the treasury and community addresses for delegation, and defaults both to the multisig", () => {
    const day = 86_400n;
    expect(parameters({}).delegation).to.deep.equal({
      treasury: HOME.MULTISIG,
      community: HOME.MULTISIG,
      epochSeconds: day,
      maxYearlyBps: 5_000n,
    });
    const named = { TREASURY: account("treasury"), COMMUNITY: account("community") };
    expect(parameters(named).delegation).to.deep.equal({
      treasury: named.TREASURY,
      community: named.COMMUNITY,
      epochSeconds: day,
      maxYearlyBps: 5_000n,
    });
    expect(parameters({}, "custom").delegation).to.equal(undefined);
  });

  const rejected: readonly (readonly [string, string, Readonly<Record<string, string>>, string?])[] = [
    ["a bond given in wei instead of BNB", "SEQUENCER_BOND", { SEQUENCER_BOND: "100000000000000000000" }],
    ["a node price given in BNB instead of wei", "CELLULAR_PRICE", { CELLULAR_PRICE: "1" }],
    ["a node price above 1 BNB", "CELLULAR_PRICE", { CELLULAR_PRICE: "1000000000000000001" }],
    ["a max yearly reward rate of 0", "MAX_YEARLY_BPS", { MAX_YEARLY_BPS: "0" }],
    ["a max yearly reward rate above 100%", "MAX_YEARLY_BPS", { MAX_YEARLY_BPS: "10001" }],
    ["a value above 10,000 basis points", "MIN_TAKEN_BPS", { MIN_TAKEN_BPS: "10001" }],
    ["a challenge period given in seconds instead of days", "CHALLENGE_DAYS", { CHALLENGE_DAYS: "604800" }],
    [
      "a vesting schedule given in seconds instead of days",
      "ADVISORS_VESTING",
      { ADVISORS_VESTING: "15552000:63072000" },
    ],
    [
      "a reward budget given in wei instead of COS",
      "RELEASE_BUDGET",
      { RELEASE_BUDGET: "250000000000000000000000000" },
    ],
    ["a core node cap above the maximum", "CORE_CAP", { CORE_CAP: "1000000000000" }],
    ["a missing multisig", "MULTISIG", { MULTISIG: "" }],
    ["the zero address as multisig", "MULTISIG", { MULTISIG: ZeroAddress }],
    ["a malformed multisig address", "MULTISIG", { MULTISIG: "0x1234" }],
    ["a multisig whose private key is publicly known", "MULTISIG", { MULTISIG: DEV }],
    ["the deployer as multisig", "MULTISIG", { MULTISIG: DEPLOYER }],
    ["a value that is neither true nor false", "ALLOW_EOA_MULTISIG", { ALLOW_EOA_MULTISIG: "ture" }],
    ["a missing guardian", "GUARDIAN", { GUARDIAN: "" }],
    ["a missing security council", "SECURITY_COUNCIL", { SECURITY_COUNCIL: "" }],
    ["a security council whose private key is publicly known", "SECURITY_COUNCIL", { SECURITY_COUNCIL: DEV }],
    ["a guardian whose private key is publicly known", "GUARDIAN", { GUARDIAN: DEV }],
    ["fewer than four signers", "MIN_SIGNERS", { MIN_SIGNERS: "3" }],
    ["a signer count that is not a number", "MIN_SIGNERS", { MIN_SIGNERS: "four" }],
    ["missing operators", "GENESIS_OPERATORS", { GENESIS_OPERATORS: "" }],
    ["too few operators", "GENESIS_OPERATORS", { GENESIS_OPERATORS: OPERATORS.slice(1).join(",") }],
    ["a duplicate operator", "GENESIS_OPERATORS", { GENESIS_OPERATORS: [...OPERATORS, OPERATORS[0]].join(",") }],
    [
      "an operator whose private key is publicly known",
      "GENESIS_OPERATORS",
      { GENESIS_OPERATORS: [...OPERATORS, DEV].join(",") },
    ],
    ["the deployer as treasury", "TREASURY", { TREASURY: DEPLOYER }],
    ["the zero address as community account", "COMMUNITY", { COMMUNITY: ZeroAddress }],
    ["the deployer as community account", "COMMUNITY", { COMMUNITY: DEPLOYER }],
    ["a treasury whose private key is publicly known", "TREASURY", { TREASURY: DEV }],
    ["a community account whose private key is publicly known", "COMMUNITY", { COMMUNITY: DEV }],
    ["a missing contributors address", "CONTRIBUTORS", { CONTRIBUTORS: "" }],
    ["the deployer as advisor", "ADVISORS", { ADVISORS: DEPLOYER }],
    ["an investor whose private key is publicly known", "INVESTORS", { INVESTORS: DEV }],
    ["a reward budget larger than the ecosystem vault's allocation", "RELEASE_BUDGET", { RELEASE_BUDGET: "500000001" }],
    ["a token plan that leaves one COS unassigned", "ECOSYSTEM_RESERVE", { RELEASE_BUDGET: "249999999" }],
    ["a token plan that assigns one COS too many", "ECOSYSTEM_RESERVE", { NODE_REWARDS: "90000001:2920" }],
    ["a token plan without rewards for COS stakers", "ECOSYSTEM_RESERVE", { COS_STAKING_REWARDS: "0:2920" }],
    [
      "amounts that do not add up to the airdrop allocation",
      "AIRDROP_RESERVE",
      { AIRDROP_RESERVE: "40000000:150000000:1460" },
    ],
    ["a vesting period of 0 days", "AIRDROP_RESERVE", { AIRDROP_RESERVE: "40000000:160000000:0" }],
    ["a reward duration given in seconds instead of days", "NODE_REWARDS", { NODE_REWARDS: "90000000:252288000" }],
    ["a start time given in milliseconds instead of seconds", "RELEASE_START", { RELEASE_START: "1810000000000" }],
    ["a start time before 2020", "RELEASE_START", { RELEASE_START: "1577836799" }],
    ["a missing start time", "COS_START", { COS_START: "" }],
    ["a start time given in milliseconds instead of seconds", "COS_START", { COS_START: "1800000000000" }],
    ["a malformed vesting schedule", "ADVISORS_VESTING", { ADVISORS_VESTING: "180" }],
    ["a cliff after the end of the vesting period", "INVESTORS_VESTING", { INVESTORS_VESTING: "31:30" }],
    ["a vesting period of 0 days", "INVESTORS_VESTING", { INVESTORS_VESTING: "0:0" }],
    ["a revenue split with two shares instead of three", "GAME_SHARES", { GAME_SHARES: "7000:3000" }],
    ["a revenue share that is not a number", "GAME_SHARES", { GAME_SHARES: "7000:2000:rest" }],
    ["revenue shares that do not add up to 100%", "GAME_SHARES", { GAME_SHARES: "7000:2000:999" }],
    ["a marketplace fee that is not an integer", "MARKET_FEE_BPS", { MARKET_FEE_BPS: "2.5" }],
    ["a player name price of 0", "NAME_PRICES", { NAME_PRICES: "9:8:0" }],
    ["an execution delay of 0 days", "GOVERNOR_RULES", { GOVERNOR_RULES: "1:2:3:4:0" }],
    ["a quorum above 300 million COS", "GOVERNOR_RULES", { GOVERNOR_RULES: "1:300000001:3:4:5" }],
    ["two player name prices instead of three", "NAME_PRICES", { NAME_PRICES: "9:8" }],
    ["a poll registration period shorter than an hour", "POLL_SECONDS", { POLL_SECONDS: "3599:3600" }],
    ["a commission above 10%", "MINING_COMMISSION_BPS", { MINING_COMMISSION_BPS: "1001" }],
    ["a land price of 0", "LAND_PRICE", { LAND_PRICE: "0" }],
    ["a marketplace fee above 10%", "MARKET_FEE_BPS", { MARKET_FEE_BPS: "1001" }],
    ["a sequencer bond of 0", "SEQUENCER_BOND", { SEQUENCER_BOND: "0" }],
    ["a challenge period of 0 days", "CHALLENGE_DAYS", { CHALLENGE_DAYS: "0" }],
    ["a gas price above 1 gwei", "L1_QUEUE_GAS_PRICE", { L1_QUEUE_GAS_PRICE: "1000000001" }],
    ["a BNB deposit cap of 0", "BNB_DEPOSIT_CAP", { BNB_DEPOSIT_CAP: "0" }],
    ["a COS deposit cap of 0", "COS_DEPOSIT_CAP", { COS_DEPOSIT_CAP: "0" }],
    ["a BNB deposit cap in wei", "BNB_DEPOSIT_CAP", { BNB_DEPOSIT_CAP: `${10n ** 18n}` }],
    ["a COS deposit cap just above the limit", "COS_DEPOSIT_CAP", { COS_DEPOSIT_CAP: "1000000000001" }],
    ["a COS deposit cap above 128 bits", "COS_DEPOSIT_CAP", { COS_DEPOSIT_CAP: `${2n ** 128n}` }],
    ["a batch posting reimbursement above 20% of the fees", "POSTING_REPAYMENT_BPS", { POSTING_REPAYMENT_BPS: "2001" }],
    ["the deployer as sequencer", "SEQUENCER", { SEQUENCER: DEPLOYER }],
    ["a sequencer whose private key is publicly known", "SEQUENCER", { SEQUENCER: DEV }],
    ["the deployer as receiver of the batch posting reimbursement", "POSTING_RECEIVER", { POSTING_RECEIVER: DEPLOYER }],
    ["a malformed lane", "LANES", { LANES: "56" }],
    ["malformed fees", "LANE_FEES", { LANES: `56:${DEV}`, LANE_FEES: "1:2" }],
    ["a fee that is not a number", "LANE_FEES", { LANES: `56:${DEV}`, LANE_FEES: "1:2:x" }],
    ["a per-gas fee that does not fit in 32 bits", "LANE_FEES", { LANES: `56:${DEV}`, LANE_FEES: "1:4294967296:3" }],
    ["two lanes to the same chain", "LANES", { LANES: `56:${DEV},56:${DEPLOYER}` }],
    ["a lane from a chain to itself", "LANES", { LANES: `97:${DEV}` }],
    ["a value that is neither true nor false", "HOME_CHAIN", { HOME_CHAIN: "ture" }],
    ["a missing first epoch", "GENESIS_EPOCH", { GENESIS_EPOCH: "" }, "custom"],
    ["epoch 0", "GENESIS_EPOCH", { GENESIS_EPOCH: "0" }, "custom"],
    ["missing signers", "GENESIS_SIGNERS", { GENESIS_SIGNERS: "" }, "custom"],
    ["a duplicate signer", "GENESIS_SIGNERS", { GENESIS_SIGNERS: [...OPERATORS, OPERATORS[0]].join(",") }, "custom"],
    ["too few signers", "GENESIS_SIGNERS", { GENESIS_SIGNERS: OPERATORS.slice(1).join(",") }, "custom"],
    [
      "a signer whose private key is publicly known",
      "GENESIS_SIGNERS",
      { GENESIS_SIGNERS: [...OPERATORS, DEV].join(",") },
      "custom",
    ],
  ];
  for (const [what, key, change, network] of rejected) {
    it(`reports ${key} as invalid for ${what}`, () => {
      expect(thrownBy(() => parameters(change, network)).key).to.equal(key);
    });
  }

  it("throws an error that names DEPLOYER_KEY if the deployer's key is publicly known", () => {
    const read = liveParameters("bscTestnet", 97n, HOME);
    expect(thrownBy(() => validateParameters(read, DEV)).key).to.equal("DEPLOYER_KEY");
  });
});
