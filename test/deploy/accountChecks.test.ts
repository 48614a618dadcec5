import { loadFixture, setCode } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { concat } from "ethers";
import { ethers } from "hardhat";
import { checkAccounts, type AccountReport } from "../../deploy/accountChecks";
import type { DeploymentParameters } from "../../deploy/parameters";
import { AccountRules } from "../../deploy/parameters/accounts";
import { Problems } from "../../deploy/parameters/problems";
import { REHEARSAL_MARK, markAsRehearsal } from "../../deploy/rehearsal";
import { createSafe, signBySafe } from "../../devnet/rehearsal/safe";
import { SAFE } from "../../protocol/abi/safe";
import { rejection } from "../support/expectError";
import { namedWallet } from "../support/namedWallet";
import { homeParameters, parts } from "../support/scenes/deployment";
import { fundedAccount } from "../support/scenes/mainnet";

const UNUSED = namedWallet("an account on another chain").address;

/** Parameters in which every account is what it should be, and some accounts that are not. */
async function fixture() {
  await markAsRehearsal((method, params) => ethers.provider.send(method, params));
  const { deployer } = await parts();
  const multisig = await createSafe(deployer);
  const council = await createSafe(deployer, "council");
  const user = await fundedAccount("an active account");
  await user.sendTransaction({ to: user });
  const home = await homeParameters({ multisig, council, guardian: user.address, allowEoaMultisig: false });
  const withBeneficiary = (beneficiary: string): DeploymentParameters["token"] => {
    const { vesting } = home.token!;
    const investors = { ...vesting.investors, beneficiary };
    return { ...home.token!, vesting: { contributors: investors, advisors: investors, investors } };
  };
  const parameters = {
    ...home,
    token: withBeneficiary(multisig),
    registry: undefined,
    delegation: undefined,
    rollup: undefined,
  };
  const delegated = namedWallet("a delegated account").address;
  await setCode(delegated, concat(["0xef0100", multisig]));
  const token = await (await ethers.deployContract("OwnedERC20Mock")).getAddress();
  const contract = await (await ethers.deployContract("Vault", [multisig])).getAddress();
  return { home, parameters, withBeneficiary, multisig, council, eoa: user.address, delegated, token, contract };
}

async function check(parameters: DeploymentParameters): Promise<AccountReport> {
  return checkAccounts(
    ethers.provider,
    parameters,
    new AccountRules(await (await parts()).deployer.getAddress(), true),
  );
}

/** Lets a Safe's owners change the Safe itself. */
async function changeSafe(safe: string, data: string): Promise<void> {
  await (await signBySafe((await parts()).deployer, safe, [safe, 0, data, 0, 0])).execute();
}

describe("checkAccounts", () => {
  const unmark = (): Promise<void> => setCode(REHEARSAL_MARK, "0x");
  after(unmark);

  it("rejects the rehearsal's public keys as owners of a Safe on any other chain", async () => {
    const { parameters } = await loadFixture(fixture);
    await unmark();
    const problems = new Problems();
    await checkAccounts(ethers.provider, parameters, new AccountRules(undefined, true, problems.invalid));
    expect(problems.keys).to.include.members(["MULTISIG", "SECURITY_COUNCIL", "INVESTORS"]);
  });

  it("prints a Safe's threshold and owners, and gives no warning if all accounts are set up correctly", async () => {
    const { parameters, multisig } = await loadFixture(fixture);
    const { descriptions, cautions } = await check(parameters);
    expect(descriptions[0]).to.match(
      new RegExp(`^MULTISIG ${multisig}: a Safe that needs 2 of 3 owners \\((0x\\w{40}(, )?){3}\\)$`),
    );
    expect(cautions).to.deep.equal([]);
  });

  for (const [key, field] of [
    ["MULTISIG", "multisig"],
    ["SECURITY_COUNCIL", "council"],
  ] as const) {
    it(`rejects a ${key} that a single key controls, or only warns if allowEoaMultisig is set [DEPLOY-10]`, async () => {
      const { parameters, eoa, delegated } = await loadFixture(fixture);
      const lone = await createSafe((await parts()).deployer);
      await changeSafe(lone, SAFE.encodeFunctionData("changeThreshold", [1]));
      for (const account of [UNUSED, eoa, delegated, lone]) {
        expect((await rejection(check({ ...parameters, [field]: account }))).key, account).to.equal(key);
        const { cautions } = await check({ ...parameters, [field]: account, allowEoaMultisig: true });
        expect(cautions[0]).to.contain(`${key} ${account}`);
      }
    });

    it(`rejects a ${key} that is a contract other than a Safe, even if allowEoaMultisig is set [DEPLOY-10]`, async () => {
      const { parameters, token, contract, multisig } = await loadFixture(fixture);
      const singleton = ethers.getAddress(ethers.dataSlice(await ethers.provider.getStorage(multisig, 0), 12));
      for (const account of [token, contract, singleton]) {
        expect((await rejection(check({ ...parameters, [field]: account, allowEoaMultisig: true }))).key).to.equal(key);
      }
    });
  }

  it("rejects a sequencer that has code, including an EIP-7702 delegation", async () => {
    const { home, parameters, eoa, delegated, contract, multisig } = await loadFixture(fixture);
    const checkSequencer = (sequencer: string) =>
      check({ ...parameters, rollup: { ...home.rollup!, sequencer, repaid: multisig } });
    for (const sequencer of [delegated, contract, multisig]) {
      expect((await rejection(checkSequencer(sequencer))).key).to.equal("SEQUENCER");
    }
    await checkSequencer(eoa);
  });

  it("rejects a treasury that does not accept plain transfers", async () => {
    const { home, parameters, contract, multisig } = await loadFixture(fixture);
    const checkTreasury = (treasury: string) =>
      check({ ...parameters, registry: { ...home.registry!, genesisOperators: [], treasury } });
    const delegated = namedWallet("an account that delegates to a vault").address;
    await setCode(delegated, concat(["0xef0100", contract]));
    for (const treasury of [contract, delegated]) {
      expect((await rejection(checkTreasury(treasury))).key).to.equal("TREASURY");
    }
    await checkTreasury(multisig);
  });

  it("folds the new keys of validators and the sequencer into one line, without a caution", async () => {
    const { home, parameters, multisig } = await loadFixture(fixture);
    const genesisOperators = ["a", "b", "c", "d"].map((name) => namedWallet(`new operator ${name}`).address);
    const { descriptions, cautions } = await check({
      ...parameters,
      registry: { ...home.registry!, treasury: multisig, genesisOperators },
      rollup: { ...home.rollup!, sequencer: UNUSED, repaid: UNUSED },
    });
    expect(cautions).to.deep.equal([]);
    expect(descriptions).to.have.lengthOf(3);
    expect(descriptions[2]).to.contain("SEQUENCER (new)").and.contain("GENESIS_OPERATORS (new)");
  });

  it("rejects a Safe that has an owner with a publicly known key", async () => {
    const { parameters, council } = await loadFixture(fixture);
    const known = await (await parts()).user.getAddress();
    await changeSafe(council, SAFE.encodeFunctionData("addOwnerWithThreshold", [known, 2]));
    expect((await rejection(check(parameters))).key).to.equal("SECURITY_COUNCIL");
  });

  it("rejects a multisig that a single key controls through nested Safes, even if their ownership forms a cycle [DEPLOY-10]", async () => {
    const { parameters, council, multisig } = await loadFixture(fixture);
    const personal = await createSafe((await parts()).deployer);
    await changeSafe(personal, SAFE.encodeFunctionData("changeThreshold", [1]));
    await changeSafe(multisig, SAFE.encodeFunctionData("addOwnerWithThreshold", [personal, 2]));
    expect((await rejection(check(parameters))).key).to.equal("MULTISIG");
    // Safes that own each other do not make the search endless.
    await changeSafe(council, SAFE.encodeFunctionData("addOwnerWithThreshold", [personal, 2]));
    await changeSafe(personal, SAFE.encodeFunctionData("addOwnerWithThreshold", [council, 1]));
    expect((await rejection(check(parameters))).key).to.equal("MULTISIG");
  });

  it("rejects a security council that the multisig's owners control", async () => {
    const { parameters, multisig } = await loadFixture(fixture);
    for (const council of [multisig, await createSafe((await parts()).deployer)]) {
      expect((await rejection(check({ ...parameters, council }))).key).to.equal("SECURITY_COUNCIL");
    }
  });

  it("warns if a Safe has modules, or if the multisig shares a key with the security council or the guardian", async () => {
    const { parameters, multisig, council, eoa } = await loadFixture(fixture);
    const shared = namedWallet("a member of both").address;
    await changeSafe(multisig, SAFE.encodeFunctionData("enableModule", [UNUSED]));
    await changeSafe(multisig, SAFE.encodeFunctionData("addOwnerWithThreshold", [eoa, 2]));
    for (const safe of [multisig, council]) {
      await changeSafe(safe, SAFE.encodeFunctionData("addOwnerWithThreshold", [shared, 2]));
    }
    const { cautions } = await check(parameters);
    expect(cautions).to.have.lengthOf(3);
    expect(cautions[0]).to.contain(UNUSED);
    expect(cautions[1])
      .to.match(/^SECURITY_COUNCIL /)
      .and.contain(shared);
    expect(cautions[2])
      .to.match(/^GUARDIAN /)
      .and.contain(eoa);
  });

  it("rejects a vesting beneficiary address with no on-chain activity on mainnet, and only warns on other chains", async () => {
    const { parameters, withBeneficiary } = await loadFixture(fixture);
    const unused = { ...parameters, token: withBeneficiary(UNUSED) };
    expect((await rejection(check({ ...unused, chainId: 56n }))).key).to.equal("CONTRIBUTORS");
    expect((await check(unused)).cautions).to.have.lengthOf(1);
  });

  it("rejects a token contract as guardian or beneficiary, and warns if the guardian is an unused address or unknown contract", async () => {
    const { parameters, withBeneficiary, token, contract } = await loadFixture(fixture);
    expect((await rejection(check({ ...parameters, guardian: token }))).key).to.equal("GUARDIAN");
    expect((await rejection(check({ ...parameters, token: withBeneficiary(token) }))).key).to.equal("CONTRIBUTORS");
    for (const guardian of [UNUSED, contract]) {
      expect((await check({ ...parameters, chainId: 56n, guardian })).cautions[0]).to.contain(`GUARDIAN ${guardian}`);
    }
  });
});
