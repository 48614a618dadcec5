import { mine, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import { GUARDIAN_ROLE } from "../../deploy/roles/roles";
import { MAX_LOG_BLOCKS, MeteredChain } from "../support/endpoints/meteredChain";
import { parts } from "../support/scenes/deployment";
import { deployedWithDefaults, errorMessageOf, run } from "./support";

const PAGES = 200;
const STRANGER = "0x00000000000000000000000000000000000c0ffe";

describe("Tasks on an old chain", () => {
  it("scan the logs once, read each membership again later, and audit afresh unless asked", async () => {
    const { file, accessManager } = await deployedWithDefaults();
    const manager = accessManager.connect((await parts()).multisig);
    const administer = async (data: string): Promise<void> => {
      await manager.schedule(manager, data, 0);
      await time.increase(61);
      await manager.execute(manager, data);
    };
    await administer(manager.interface.encodeFunctionData("grantRole", [GUARDIAN_ROLE, STRANGER, 0]));
    await mine(PAGES * MAX_LOG_BLOCKS);
    using chain = new MeteredChain();
    const logRequestsOf = async (work: () => Promise<unknown>): Promise<number> => {
      const before = chain.logRequests;
      await work();
      return chain.logRequests - before;
    };
    const reportsStranger = async (): Promise<void> => {
      expect(await errorMessageOf(run(file, "roles"))).to.contain(ethers.getAddress(STRANGER));
    };

    expect(await logRequestsOf(reportsStranger)).to.be.within(PAGES, 1.05 * PAGES);
    expect(await logRequestsOf(reportsStranger)).to.be.below(5);
    await administer(manager.interface.encodeFunctionData("revokeRole", [GUARDIAN_ROLE, STRANGER]));
    expect(await logRequestsOf(() => run(file, "roles"))).to.be.below(5);
    expect(await logRequestsOf(() => run(file, "verify:state", { noCompile: true, cached: true }))).to.be.below(5);
    expect(await logRequestsOf(() => run(file, "verify:state", { noCompile: true }))).to.be.within(PAGES, 1.05 * PAGES);
  });
});
