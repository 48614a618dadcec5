import { expect } from "chai";
import { Network, type Provider } from "ethers";
import hre, { ethers } from "hardhat";
import type { HardhatRuntimeEnvironment } from "hardhat/types";
import type { Environment } from "../../../deploy/parameters/environment";
import { openLaunch } from "../../../tasks/deployment/openLaunch";
import { namedWallet } from "../../support/namedWallet";
import { errorMessageOf, writeDeploymentFile } from "../support";

const account = (name: string): string => namedWallet(name).address;
const DEPLOYER = namedWallet("a lone developer");
const VALID: Environment = {
  DEPLOYER_KEY: DEPLOYER.privateKey,
  MULTISIG: account("multisig"),
  GUARDIAN: account("guardian"),
  SECURITY_COUNCIL: account("council"),
  ALLOW_EOA_MULTISIG: "true",
  GENESIS_OPERATORS: ["a", "b", "c", "d"].map(account).join(),
  CONTRIBUTORS: account("contributors"),
  ADVISORS: account("advisors"),
  INVESTORS: account("investors"),
  COS_START: "4000000000",
};
const REQUIRED = Object.keys(VALID).filter((key) => !["DEPLOYER_KEY", "ALLOW_EOA_MULTISIG"].includes(key));

/** Presents the in-process chain as BSC's testnet. */
function testnet(isReachable: boolean): HardhatRuntimeEnvironment {
  const refusal = Object.assign(new Error("connect ECONNREFUSED"), { code: "ECONNREFUSED" });
  const getNetwork = () => (isReachable ? Promise.resolve(new Network("bscTestnet", 97n)) : Promise.reject(refusal));
  const provider: Provider = Object.assign(Object.create(ethers.provider), { getNetwork });
  return {
    config: hre.config,
    artifacts: hre.artifacts,
    network: { name: "bscTestnet", config: { chainId: 97 }, provider: hre.network.provider },
    ethers: { provider, getSigners: () => Promise.resolve([DEPLOYER]) },
  } as unknown as HardhatRuntimeEnvironment;
}

async function open(environment: Environment, isReachable = true) {
  const saved = process.env;
  process.env = { ...environment };
  try {
    return await openLaunch(testnet(isReachable), { quiet: true, deployment: await writeDeploymentFile() });
  } finally {
    process.env = saved;
  }
}

/** Returns the setting of each problem that an error lists. */
const keysIn = (message: string): readonly string[] => message.match(/(?<=^ {2})[A-Z_0-9]+(?=: )/gm) ?? [];

describe("openLaunch", () => {
  it("returns the deployer and the parameters if nothing is wrong", async () => {
    const launch = await open(VALID);
    expect(launch.account.address).to.equal(DEPLOYER.address);
    expect(launch.parameters.multisig).to.equal(VALID.MULTISIG);
  });

  it("names the trial and then the required values for an untouched file, without a key or an endpoint", async () => {
    const message = await errorMessageOf(open({}, false));
    expect(message).to.match(/npx hardhat deploy --network trial[^]*MULTISIG/);
    expect(keysIn(message)).to.have.members(REQUIRED);
  });

  it("rejects the deployer's own address, a single validator and a multisig that is no Safe at once", async () => {
    const change = { MULTISIG: DEPLOYER.address, GENESIS_OPERATORS: account("a"), ALLOW_EOA_MULTISIG: "false" };
    const message = await errorMessageOf(open({ ...VALID, ...change }));
    expect(keysIn(message)).to.deep.equal(["MULTISIG", "MULTISIG", "GENESIS_OPERATORS", "SECURITY_COUNCIL"]);
    expect(message).to.contain("ALLOW_EOA_MULTISIG").and.not.contain("--network trial");
  });

  it("lists missing, malformed, invalid and on-chain problems together with a missing key", async () => {
    const change = {
      DEPLOYER_KEY: "",
      GUARDIAN: "",
      LAND_PRICE: "cheap",
      CHALLENGE_DAYS: "0",
      EAS: account("no contract"),
      REVENUE_TOKENS: account("no token"),
    };
    const message = await errorMessageOf(open({ ...VALID, ...change }));
    expect(keysIn(message)).to.have.members(["GUARDIAN", "LAND_PRICE", "CHALLENGE_DAYS", "EAS", "REVENUE_TOKENS"]);
    expect(message).to.contain("KEYSTORE");
  });

  it("lists the problems that need no chain if the endpoint is unreachable", async () => {
    const message = await errorMessageOf(open({ ...VALID, GUARDIAN: "", CHALLENGE_DAYS: "0" }, false));
    expect(keysIn(message)).to.have.members(["GUARDIAN", "CHALLENGE_DAYS"]);
    expect(message).to.contain("Cannot reach");
  });

  it("reports a setting that repeats another one's mistake only if it was set", async () => {
    const message = await errorMessageOf(open({ ...VALID, MULTISIG: DEPLOYER.address, TREASURY: DEPLOYER.address }));
    expect(keysIn(message)).to.deep.equal(["MULTISIG", "TREASURY"]);
  });

  it("reports only MIN_SIGNERS and the operators if both are too low", async () => {
    const message = await errorMessageOf(open({ ...VALID, MIN_SIGNERS: "1", GENESIS_OPERATORS: account("a") }));
    expect(keysIn(message)).to.deep.equal(["MIN_SIGNERS", "GENESIS_OPERATORS"]);
  });

  const mistakes: readonly Environment[] = [
    ...REQUIRED.map((key) => ({ [key]: "" })),
    { SEQUENCER: "0x12" },
    { SEQUENCER: DEPLOYER.address },
    { COS_START: "4000000000000" },
    { CELLULAR_PRICE: "0" },
    { CELLULAR_CAP: "0" },
    { RELEASE_BUDGET: "500000001" },
    { REHEARSAL_NODE: "http://127.0.0.1:1" },
    { APPS: "swop" },
    { APPS: "swap" },
  ];
  for (const mistake of mistakes) {
    it(`reports one problem and none that follow from it for ${JSON.stringify(mistake)}`, async () => {
      expect(keysIn(await errorMessageOf(open({ ...VALID, ...mistake })))).to.have.lengthOf(1);
    });
  }
});
