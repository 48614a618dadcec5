import { dirname, join } from "node:path";
import { time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import { GUARDIAN_ROLE } from "../../../deploy/roles/roles";
import type { Suspension } from "../../../deploy/roles/suspensions";
import { verifyCouncil } from "../../../deploy/verify/verifyRoles";
import { createSafe, executeBatch } from "../../../devnet/rehearsal/safe";
import type { PendingCall } from "../../../tasks/role/showPending";
import { homeParameters, parts } from "../../support/scenes/deployment";
import { afresh, deployed, differences, errorMessageOf, run, type TasksFixture } from "../support";

const MULTISIG = { from: "1" };

async function withSafeCouncil(): Promise<TasksFixture & { readonly council: string; readonly batch: string }> {
  const council = await createSafe((await parts()).deployer, "council");
  const fixture = await deployed(await homeParameters({ council, apps: {} }));
  return { ...fixture, council, batch: join(dirname(fixture.file), "council.json") };
}

describe("council:* tasks (security council)", () => {
  const pending = (file: string): Promise<readonly PendingCall[]> => run(file, "role:pending");

  it("cancel one scheduled admin call, and then all of the multisig's scheduled calls, through the council's Safe", async () => {
    const { file, batch, council } = await afresh(withSafeCouncil);
    const { deployer, user } = await parts();
    const grant = { contract: "AccessManager", function: "grantRole", args: `0,${await user.getAddress()},0` };
    await run(file, "role:call", { ...grant, ...MULTISIG });
    await run(file, "role:call", { contract: "Marketplace", function: "setFee", args: "1", ...MULTISIG });
    await run(file, "role:call", { contract: "Marketplace", function: "setFee", args: "2", ...MULTISIG });
    expect(await pending(file)).to.have.lengthOf(3);

    await run(file, "role:call", { ...grant, cancel: true, from: council, safe: batch });
    await executeBatch(deployer, batch);
    expect(await pending(file)).to.have.lengthOf(2);

    expect(await run(file, "council:cancel-all", { safe: batch })).to.equal("printed");
    await executeBatch(deployer, batch);
    expect(await pending(file)).to.deep.equal([]);
  });

  it("suspend the multisig, which role:call, roles and verify:state report until the council lifts the suspension", async () => {
    const { deployment, file, batch } = await afresh(withSafeCouncil);
    const { deployer } = await parts();
    const { multisig } = deployment.parameters;
    const setFee = { contract: "Marketplace", function: "setFee", args: "1" };
    const suspensions = async () => (await run<{ suspensions: readonly Suspension[] }>(file, "roles")).suspensions;
    const isReported = async () =>
      (await verifyCouncil(deployment, ethers.provider)).some(({ subject }) => subject.includes(multisig));
    await run(file, "role:call", { ...setFee, ...MULTISIG });

    expect(await run(file, "council:suspend", { safe: batch })).to.equal("printed");
    await executeBatch(deployer, batch);
    const until = await deployment.accessManager.suspendedUntil(multisig);
    expect(await pending(file)).to.deep.equal([]);
    expect(await suspensions()).to.deep.equal([{ account: multisig, until }]);
    expect(await isReported()).to.equal(true);
    for (const sender of [MULTISIG, { safe: batch }]) {
      const message = await errorMessageOf(run(file, "role:call", { ...setFee, ...sender }));
      expect(message).to.contain("council:lift-suspension");
    }

    await run(file, "council:lift-suspension", { safe: batch });
    await executeBatch(deployer, batch);
    expect(await suspensions()).to.deep.equal([]);
    expect(await isReported()).to.equal(false);
    expect(await errorMessageOf(run(file, "council:lift-suspension"))).to.contain("not suspended");
    await run(file, "role:call", { ...setFee, ...MULTISIG });
    expect(await pending(file)).to.have.lengthOf(1);
  });

  it("revoke the guardian only once, after which the multisig can appoint a successor with replaceGuardian", async () => {
    const { deployment, file, batch } = await afresh(withSafeCouncil);
    await run(file, "council:revoke-guardian", { safe: batch });
    await executeBatch((await parts()).deployer, batch);
    const { isMember } = await deployment.accessManager.hasRole(GUARDIAN_ROLE, deployment.parameters.guardian);
    expect(isMember).to.equal(false);
    expect(await errorMessageOf(run(file, "council:revoke-guardian"))).to.contain("--account");

    const successor = await (await parts()).user.getAddress();
    const replace = { function: "replaceGuardian", args: successor, ...MULTISIG };
    await run(file, "role:call", replace);
    await time.increase(60);
    await run(file, "role:call", replace);
    expect((await deployment.accessManager.hasRole(GUARDIAN_ROLE, successor)).isMember).to.equal(true);
  });

  it("fail after the council's term ends, and work again once the admin appoints a new council", async () => {
    const fixture = await afresh(withSafeCouncil);
    const { file } = fixture;
    await time.increase(730 * 86_400);
    expect(await errorMessageOf(run(file, "council:cancel-all"))).to.contain("appointCouncil");

    const token = { function: "appointCouncil", args: fixture.deployment.deploymentFile.contracts.COSToken!.address };
    expect(await errorMessageOf(run(file, "role:call", { ...token, ...MULTISIG }))).to.contain("SECURITY_COUNCIL");
    const appoint = { function: "appointCouncil", args: await (await parts()).user.getAddress(), ...MULTISIG };
    await run(file, "role:call", appoint);
    await time.increase(60);
    await run(file, "role:call", appoint);
    expect(await run(file, "council:revoke-guardian", { from: "7" })).to.equal("executed");
    expect(await differences(fixture)).to.deep.equal([]);
  });
});
