import { expect } from "chai";
import { Wallet } from "ethers";
import { DeploymentError } from "../../../deploy/deploymentError";
import { corePriceOf } from "../../../deploy/parameters/validators";
import { deriveTrialAccounts, walletsOf } from "../../../deploy/trial/trialAccounts";
import { testnetRpcUrls } from "../../../deploy/trial/trialNetwork";
import { TRIAL_STAKE, trialParameters } from "../../../deploy/trial/trialParameters";
import { validateParameters } from "../../../deploy/validateParameters";

const START = 1_800_000_000;
const trialKey = Wallet.createRandom().privateKey;
const accounts = deriveTrialAccounts(trialKey);

describe("deriveTrialAccounts", () => {
  const addressesOf = (key: string): readonly string[] => {
    const derived = deriveTrialAccounts(key);
    return [...walletsOf(derived), ...derived.validators.map(({ signer }) => signer)].map(({ address }) => address);
  };

  it("derives the same accounts from the same key, and a different one for every role and key", () => {
    expect(addressesOf(trialKey)).to.deep.equal(addressesOf(trialKey));
    const both = [...addressesOf(trialKey), ...addressesOf(Wallet.createRandom().privateKey)];
    expect(new Set(both).size).to.equal(both.length);
  });
});

describe("trialParameters", () => {
  it("returns parameters that pass the rules of a live network, with a tiny stake and bond", () => {
    const parameters = trialParameters(97n, accounts, START);
    validateParameters(parameters, accounts.deployer.address);
    expect(parameters.live).to.equal(true);
    expect(parameters.registry && corePriceOf(parameters.registry.nodes)).to.equal(TRIAL_STAKE);
    expect(parameters.rollup?.bond).to.equal(TRIAL_STAKE);
  });

  it("gives trials that start at different times different salts", () => {
    expect(trialParameters(97n, accounts, START).salt).not.to.equal(trialParameters(97n, accounts, START + 1).salt);
  });

  for (const chainId of [1n, 56n, 204n, 5_611n, 31_337n]) {
    it(`throws on chain ${chainId} [DEPLOY-12]`, () => {
      expect(() => trialParameters(chainId, accounts, START)).to.throw(DeploymentError, `serves chain ${chainId}`);
    });
  }

  it("returns delays that validateParameters rejects on a chain that is not a test chain [DEPLOY-12]", () => {
    const moved = { ...trialParameters(97n, accounts, START), chainId: 204n };
    expect(() => validateParameters(moved, accounts.deployer.address)).to.throw(DeploymentError, /delay/);
  });
});

describe("testnetRpcUrls", () => {
  it("splits BSC_TESTNET_RPC at commas, without blanks or duplicates", () => {
    const urls = testnetRpcUrls({ BSC_TESTNET_RPC: "https://a.test, https://b.test,,https://a.test" });
    expect(urls).to.deep.equal(["https://a.test", "https://b.test"]);
  });

  it("returns the public endpoints if BSC_TESTNET_RPC is empty", () => {
    expect(testnetRpcUrls({ BSC_TESTNET_RPC: " " })).to.deep.equal(testnetRpcUrls({})).and.not.be.empty;
  });
});
