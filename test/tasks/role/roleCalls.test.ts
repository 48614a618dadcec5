import { readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import { ZeroHash, id } from "ethers";
import { readRoleTable } from "../../../deploy/roles/roleTable";
import { fileDeploymentStore } from "../../../deploy/deploymentFile/deploymentFile";
import type { RoleOutcome } from "../../../tasks/role/act";
import { restrictedFunctions, type RestrictedFunction } from "../../../tasks/role/functions";
import { OWN_TASKS } from "../../../tasks/role/irreversibleCalls";
import { checksumOf, type SafeBatch } from "../../../tasks/role/safeBatch";
import { parts, testArtifacts } from "../../support/scenes/deployment";
import { afresh, differences, errorMessageOf, run, running, type TasksFixture } from "../support";

const SETTER = { contract: "Marketplace", function: "setFee", args: "300" };
const MULTISIG = { from: "1" };
const GUARDIAN = { from: "2" };

/**
 * Those that revert here: the deployment has connected the contracts, no entry was paid, nothing takes from that
 * vault.
 */
const OUT_OF_REACH = [
  "Rollup.setVault",
  "Gateway.setRegistry",
  "NodeStaking.setRegistry",
  "Delegation.setRegistry",
  "Delegation.setLiveness",
  "ValidatorRegistry.setSlashers",
  "ValidatorRegistry.setLiveness",
  "Rollup.withdrawL1QueueFees",
  "AirdropVault.fund",
  // It needs a complaint of a week's age: see world.test.ts.
  "Files.rule",
  // It needs a candidate with votes: see recoverValidators.test.ts.
  "ValidatorRegistry.admitByRecovery",
  // It needs a link: see itemBridge.test.ts.
  "ItemLockbox.raiseLimit",
  // It needs a guardian that the security council has revoked: see council.test.ts.
  "AccessManager.replaceGuardian",
  // It would take the contract from the manager that the next call goes through.
  "AccessManager.updateAuthority",
];

/** Arguments with which each function can be called in this order, the guardian's first. */
async function argumentsOf({ deployment }: TasksFixture): Promise<Readonly<Record<string, string>>> {
  const { contracts } = deployment.deploymentFile;
  const address = (name: keyof typeof contracts): string => contracts[name]?.address ?? "";
  const { user } = await parts();
  const somebody = await user.getAddress();
  const now = BigInt(await time.latest());
  const start = now + 10_000n;
  const end = now + 20_000n;
  const cos = address("COSToken");
  const token = await ethers.deployContract("OddTokenMock", [somebody, 1]);
  const addLane = deployment.gateway.interface.getFunction("addLane").selector;
  return {
    "Gateway.pauseLane": "56",
    "Gateway.pauseAll": "",
    "RollupVault.stopDeposits": "",
    "RollupVault.resumeDeposits": "",
    "GameRegistry.retireUnsafe": "1",
    "GameRegistry.reinstate": "1",
    "Gateway.setLimits": "56,[2,2000000,2000]",
    "Gateway.setMinGas": "56,1000000",
    "Gateway.setFees": "56,[1,2,3]",
    "Gateway.unpauseLane": "56",
    "Gateway.raiseFloor": "1",
    "NodeStaking.setTreasury": somebody,
    "Delegation.setTreasury": somebody,
    "Delegation.setCommunity": somebody,
    "RevenueSplitter.setTokenAllowed": `${cos},false`,
    "RevenueSplitter.setNodeShare": "1234",
    "RevenueSplitter.setTreasury": somebody,
    "GameRegistry.setShares": "6000,3000,1000",
    "Marketplace.setFee": "300",
    "Rollup.setMovesHalt": `${now + 5_000_000n},${now + 5_000_060n}`,
    "QSCFactory.certify": `${somebody},${end},${id("somebody")}`,
    "QSCFactory.revoke": somebody,
    "EcosystemVault.approve": `${cos},${address("ReleaseSchedule")},5`,
    "EcosystemVault.fund": `${cos},${address("COSStaking")},1000000000000000000000,${now + 31_536_000n}`,
    "EcosystemVault.transfer": `${cos},${somebody},7`,
    "AirdropVault.approve": `${cos},${address("MerkleAirdrop")},9`,
    "AirdropVault.transfer": `${cos},${somebody},7`,
    "MerkleAirdrop.openRound": `${id("root")},8,${start},${end}`,
    "MerkleAirdrop.topUp": "0,1",
    "ReleaseSchedule.setPhase": "6,1",
    "ReleaseSchedule.setRecipient": somebody,
    "Rollup.setSequencer": `${somebody},true`,
    "Rollup.setL1QueueGasPrice": "2",
    "RollupVault.listAsset": `${await token.getAddress()},1000`,
    "RollupVault.setDepositCap": "0,5000",
    "RollupVault.setPostingRepayment": `${somebody},3`,
    "AccessManager.appointCouncil": somebody,
    "AccessManager.grantRole": `8,${somebody},100`,
    "AccessManager.revokeRole": `8,${deployment.parameters.multisig}`,
    "AccessManager.setRoleAdmin": "6,8",
    "AccessManager.setRoleGuardian": "6,0",
    "AccessManager.setGrantDelay": "6,5",
    "AccessManager.setTargetFunctionRole": `${address("Gateway")},[${addLane}],4`,
    "AccessManager.setTargetClosed": `${address("QSCFactory")},true`,
    "AccessManager.setTargetAdminDelay": `${address("QSCFactory")},5`,
  };
}

/** Opens round 0 of the airdrop, so that there is one to top up. */
async function openRound({ deployment }: TasksFixture): Promise<void> {
  const { multisig } = await parts();
  const { cos, airdrop, airdropVault } = deployment.token!;
  for (const call of [
    await airdropVault.approve.populateTransaction(cos, airdrop, 1),
    await airdrop.openRound.populateTransaction(id("first"), 1, 0, 2n ** 40n),
  ]) {
    await deployment.accessManager.connect(multisig).schedule(call.to, call.data, 0);
    await time.increase(61);
    await multisig.sendTransaction(call);
  }
}

const nameOf = ({ contract, fragment }: RestrictedFunction): string => `${contract}.${fragment.name}`;

describe("role:call", () => {
  it("executes every role-restricted function that can succeed after deployment, and verify:state then reports no differences", async () => {
    const fixture = await afresh(running);
    const { deployment, file } = fixture;
    const { deploymentFile, parameters } = deployment;
    await openRound(fixture);
    const wanted = await argumentsOf(fixture);
    const all = await restrictedFunctions(deploymentFile, testArtifacts);
    expect([...Object.keys(wanted), ...OUT_OF_REACH, ...Object.keys(OWN_TASKS)]).to.have.members(all.map(nameOf));
    const callAll = async (): Promise<Readonly<Record<string, RoleOutcome["outcome"]>>> => {
      const outcomes: Record<string, RoleOutcome["outcome"]> = {};
      for (const [name, args] of Object.entries(wanted)) {
        const [contract, called] = name.split(".");
        const role = all.find((each) => nameOf(each) === name)?.role.name ?? "";
        const sender = /^(GUARDIAN|PAUSER)$/.test(role) ? GUARDIAN : MULTISIG;
        const { outcome } = await run<RoleOutcome>(file, "role:call", { contract, function: called, args, ...sender });
        outcomes[name] = outcome;
      }
      return outcomes;
    };
    const first = await callAll();
    expect(new Set(Object.values(first))).to.deep.equal(new Set(["executed", "scheduled"]));
    await time.increase(61);
    for (const [name, outcome] of Object.entries(first)) {
      if (outcome === "executed") delete (wanted as Record<string, string>)[name];
    }
    expect(new Set(Object.values(await callAll()))).to.deep.equal(new Set(["executed"]));

    expect(await differences(fixture)).to.deep.equal([]);
    const decided = (await fileDeploymentStore(file).load()) ?? deploymentFile;
    const options = { provider: ethers.provider, artifacts: testArtifacts, parameters };
    const { rows } = await readRoleTable({ ...options, deploymentFile: decided });
    expect(rows.filter(({ verdict }) => verdict !== "same")).to.deep.equal([]);
  });

  it("prints the next call (schedule, then execute) if the role member's key is not available locally", async () => {
    const { file, deployment } = await afresh(running);
    const { multisig } = await parts();
    for (const step of ["schedule", "execute"]) {
      const printed = await run<RoleOutcome>(file, "role:call", SETTER);
      if (printed.outcome !== "printed") throw new Error(printed.outcome);
      expect([printed.step, printed.member]).to.deep.equal([step, deployment.parameters.multisig]);
      if (step === "execute") await time.increase(61);
      await multisig.sendTransaction(printed.call);
    }
    expect(await deployment.games?.marketplace.feeBps()).to.equal(300n);
    const done = await run<RoleOutcome>(file, "role:call", SETTER);
    expect(done.outcome).to.equal("done");
    expect(await run(file, "role:call", SETTER)).to.deep.equal(done);
    expect((await run<RoleOutcome>(file, "role:call", { ...SETTER, again: true })).outcome).to.equal("printed");
  });

  it("appends several calls to one Safe Transaction Builder file with a valid checksum, and rejects duplicates", async () => {
    const { file, deployment } = await afresh(running);
    const safe = join(dirname(file), "batch.json");
    await run(file, "role:call", { ...SETTER, safe });
    await run(file, "role:call", { contract: "Gateway", function: "unpauseLane", args: "56", safe });
    const batch = JSON.parse(await readFile(safe, "utf8")) as SafeBatch;
    const { meta, transactions } = batch;
    expect([meta.createdFromSafeAddress, transactions.length]).to.deep.equal([deployment.parameters.multisig, 2]);
    expect(meta.checksum).to.equal(checksumOf(batch));

    expect(await errorMessageOf(run(file, "role:call", { ...SETTER, safe }))).to.contain("has this call already");
    const guarded = { contract: "Gateway", function: "pauseLane", args: "56", safe };
    expect(await errorMessageOf(run(file, "role:call", guarded))).to.contain("Use another file");
  });

  it("computes the same checksum as the Safe Transaction Builder, regardless of the batch's name", () => {
    const batch: SafeBatch = {
      version: "1.0",
      chainId: "97",
      createdAt: 1_800_000_000_000,
      meta: {
        name: "COS GameNet",
        description: "Marketplace.setFee(bps 300)",
        createdFromSafeAddress: "0x00000000000000000000000000000000C0FFee97",
        safeNonce: "3",
      },
      transactions: [{ to: "0x00000000000000000000000000000000C0De0097", value: "0", data: "0x1234" }],
    };
    // Printed by the app's own function.
    const checksum = "0xe9b393101700420b8fc28899db9c8228e17283f2dc7a5be8700bb2d4374b755d";
    expect(checksumOf(batch)).to.equal(checksum);
    expect(checksumOf({ ...batch, meta: { ...batch.meta, name: "Fees", checksum } })).to.equal(checksum);
  });

  it("lists the available functions or expected arguments if the function is omitted, unknown or called incorrectly", async () => {
    const { file } = await afresh(running);
    const all = await run<readonly RestrictedFunction[]>(file, "role:call", { contract: "Gateway" });
    expect(all.map(nameOf)).to.include.members(["Gateway.addLane", "Gateway.pauseAll"]);
    const rejected = (change: Readonly<Record<string, string>>): Promise<string> =>
      errorMessageOf(run(file, "role:call", { ...SETTER, ...change }));
    expect(await rejected({ contract: "Market" })).to.contain("Choose one of: AccessManager, Rollup");
    expect(await rejected({ function: "buy" })).to.contain("Choose one of: Marketplace.setFee");
    expect(await rejected({ args: "" })).to.contain("setFee(uint16 bps)");
    expect(await rejected({ args: "70000" })).to.contain("setFee(uint16 bps)");
    expect(await rejected({ cancel: true as unknown as string })).to.contain("nothing is scheduled");
    expect(await errorMessageOf(run(file, "role:call", { function: "approve", args: "" }))).to.contain("AirdropVault");
  });
});

describe("role:import-tx", () => {
  it("imports an admin transaction into the deployment file, so that verify:state no longer reports a difference", async () => {
    const fixture = await afresh(running);
    const { file, deployment } = fixture;
    const { guardian } = await parts();
    const sent = await deployment.gateway.connect(guardian).pauseLane(56);
    const [found, ...others] = await differences(fixture);
    expect(others).to.deep.equal([]);
    expect([found?.subject, found?.transaction]).to.deep.equal(["lane 56 paused", sent.hash]);
    await run(file, "role:import-tx", { transaction: sent.hash });
    expect(await differences(fixture)).to.deep.equal([]);
    await run(file, "role:import-tx", { transaction: sent.hash });
    expect((await fileDeploymentStore(file).load())?.adminTxs).to.have.lengthOf(1);

    expect(await errorMessageOf(run(file, "role:import-tx", { transaction: "0x12" }))).to.contain("32 bytes");
    expect(await errorMessageOf(run(file, "role:import-tx", { transaction: ZeroHash }))).to.contain("does not know");
    const creation = deployment.deploymentFile.contracts.COSToken?.transaction;
    expect(await errorMessageOf(run(file, "role:import-tx", { transaction: creation }))).to.contain(
      "nothing to import",
    );
  });
});
