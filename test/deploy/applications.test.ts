import { expect } from "chai";
import { ethers } from "hardhat";
import { APPLICATIONS, readApplications, type AppParameters } from "../../deploy/applications";
import { interfaceOf } from "../../deploy/contracts";
import { CORE_CONTRACTS } from "../../deploy/coreContracts";
import { creationsOf } from "../../deploy/creations";
import type { DeploymentParameters } from "../../deploy/parameters";
import { EnvironmentReader, type Environment } from "../../deploy/parameters/environment";
import { validateParameters } from "../../deploy/validateParameters";
import { thrownBy } from "../support/expectError";
import { businessParameters, homeParameters, testArtifacts } from "../support/scenes/deployment";

const addressOf = (name: string): string => ethers.getAddress(ethers.dataSlice(ethers.id(name), 12));
const DEPLOYER = addressOf("deployer");
const NAMES = APPLICATIONS.map(({ name }) => name);
const EXTERNAL = { SWAP_ROUTER: addressOf("router"), EAS: addressOf("eas") };

const read = (settings: Environment, isHome = true): AppParameters =>
  readApplications(new EnvironmentReader(settings), { isHome, isLive: true });

/** Returns the names in a plan. Throws if a constructor needs a contract that the plan does not create before it. */
async function plan(parameters: DeploymentParameters): Promise<readonly string[]> {
  validateParameters(parameters, DEPLOYER);
  const addresses: Record<string, string> = {};
  for (const { name, args } of creationsOf(parameters, DEPLOYER, testArtifacts)) {
    interfaceOf((await testArtifacts(name)).abi).encodeDeploy(await args(addresses));
    addresses[name] = addressOf(name);
  }
  return Object.keys(addresses);
}

describe("Deployment: optional applications (APPS setting)", () => {
  it("selects applications by name, or with the values all and none", () => {
    expect(read({ APPS: "polls, world" })).to.have.keys("polls", "world");
    expect(read({ APPS: "all", ...EXTERNAL })).to.have.keys(NAMES);
    expect(read({ APPS: "none" })).to.deep.equal({});
  });

  it("defaults to all applications on a non-mainnet home chain, and to none on a live remote chain", () => {
    expect(read(EXTERNAL)).to.have.keys(NAMES);
    expect(read({}, false)).to.deep.equal({});
  });

  it("skips an application under APPS=all if a required address is unset, or if it is home-chain only and the chain is remote", () => {
    expect(read({ APPS: "all" })).to.not.have.any.keys("swap", "eas");
    expect(read({ APPS: "all" }, false)).to.have.keys("distribution", "echo");
  });

  const mistakes: readonly (readonly [string, string, Environment, boolean])[] = [
    ["an unknown application name", "APPS", { APPS: "world,chess" }, true],
    ["the value 'none' in a list of applications", "APPS", { APPS: "none,world" }, true],
    ["a home-chain application on a remote chain", "APPS", { APPS: "world" }, false],
    ["the swap application but no SWAP_ROUTER address", "SWAP_ROUTER", { APPS: "swap" }, true],
    ["an EAS address but no eas application", "EAS", { APPS: "world", EAS: EXTERNAL.EAS }, true],
    ["an ITEM_LOCKBOX address but no items application", "ITEM_LOCKBOX", { ITEM_LOCKBOX: `56:${DEPLOYER}` }, false],
  ];
  for (const [mistake, key, settings, isHome] of mistakes) {
    it(`rejects settings with ${mistake}`, () => {
      expect(thrownBy(() => read(settings, isHome)).key).to.equal(key);
    });
  }

  it("rejects a home-chain application on a remote chain even if the parameters were built in code", async () => {
    const parameters = await businessParameters({ apps: read({ APPS: "world" }) });
    expect(thrownBy(() => validateParameters(parameters, DEPLOYER)).key).to.equal("APPS");
  });

  it("declares no contract name twice across the core contracts and applications", () => {
    const names = [CORE_CONTRACTS, ...APPLICATIONS.map(({ contracts }) => contracts)].flatMap(Object.keys);
    expect(names).to.deep.equal([...new Set(names)]);
  });

  for (const { name, contracts, external } of APPLICATIONS) {
    it(`produces a valid deployment plan when the ${name} application is left out`, async () => {
      const full = await homeParameters({ apps: read(EXTERNAL) });
      const unset = external === undefined ? {} : { [external.key]: "" };
      const apps = read({ ...EXTERNAL, ...unset, APPS: NAMES.filter((other) => other !== name).join() });
      const others = creationsOf(full, DEPLOYER, testArtifacts).filter((creation) => !(creation.name in contracts));
      expect(await plan({ ...full, apps })).to.deep.equal(others.map((creation) => creation.name));
    });
  }
});
