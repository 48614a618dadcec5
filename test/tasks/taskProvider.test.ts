import { setBalance, mine } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { hexlify, randomBytes, toQuantity } from "ethers";
import hre, { ethers } from "hardhat";
import type { HardhatRuntimeEnvironment } from "hardhat/types";
import { CommandRecord } from "../../sdk/records/commandRecord";
import { taskProvider } from "../../tasks/taskProvider";
import { runOf } from "../../tasks/taskRun";

describe("taskProvider", () => {
  it("does not read a live network's state from before the command's last transaction", async () => {
    const account = hexlify(randomBytes(20));
    const behind = toQuantity(await ethers.provider.getBlockNumber());
    await mine();
    await setBalance(account, 5n);
    await mine();
    const record = new CommandRecord(undefined, 97n);
    record.lastBlock = await ethers.provider.getBlockNumber();
    const send = async (method: string, params: unknown[]): Promise<unknown> => {
      const asLaggingNode = params.map((param) => (param === "latest" ? behind : param));
      return method === "eth_blockNumber" ? behind : ethers.provider.send(method, asLaggingNode);
    };
    const lagging = Object.create(hre, { ethers: { value: { provider: { send } } } }) as HardhatRuntimeEnvironment;
    expect(await taskProvider(lagging, runOf(lagging), record, true).getBalance(account)).to.equal(5n);
  });
});
