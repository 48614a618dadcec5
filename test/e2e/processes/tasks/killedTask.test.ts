import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { setBalance } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { Transaction, parseEther, parseUnits, toQuantity } from "ethers";
import { ethers, network } from "hardhat";
import { startAnvil } from "../../../../devnet/nodes/nodes";
import { listenForRpc } from "../../../support/endpoints/loopback";
import { namedWallet } from "../../../support/namedWallet";
import { hardhat } from "../../../support/processes/commandLine";
import { temporaryFolder } from "../../../support/temporaryFolder";
import { afresh, running } from "../../../tasks/support";

const WAITING = "waiting for transaction";
const never = (): Promise<never> => new Promise(() => undefined);

describe("A task that is killed with SIGKILL and run again", () => {
  it("locks one node stake and reports its position, and locks a second only in a third run", async () => {
    const { deployment, file } = await afresh(running);
    const pool = deployment.nodeStaking!;
    const owner = namedWallet("the owner of a killed stake").address;
    await setBalance(owner, parseEther("10"));
    await network.provider.send("hardhat_impersonateAccount", [owner]);
    let hidesReceipts = true;
    const endpoint = await listenForRpc(async ({ method, params }) => {
      if (method === "eth_accounts") return [owner];
      const isHidden = hidesReceipts && method === "eth_getTransactionReceipt";
      return isHidden ? null : network.provider.send(method, [...params]);
    });
    const args = ["node:pledge", "--kind", "cellular", "--network", "localhost", "--deployment", file];
    const environment = { LOCALHOST_RPC: endpoint.url };
    const before = await ethers.provider.getBalance(pool);
    const stakes = async () => ((await ethers.provider.getBalance(pool)) - before) / (await pool.priceOf(0));
    try {
      expect((await hardhat(args, environment, WAITING)).code).to.equal(null);
      hidesReceipts = false;
      const resumed = await hardhat(args, environment);
      expect(resumed.code, resumed.output).to.equal(0);
      expect(resumed.output).to.match(/already done: Lock [^]*position \d+ earns/);
      expect(await stakes()).to.equal(1n);
      expect((await hardhat(args, environment)).code).to.equal(0);
      expect(await stakes()).to.equal(2n);
    } finally {
      await endpoint.stop();
    }
  });

  it("replaces its underpriced payment on BSC testnet, and succeeds only once that is finalized", async () => {
    const node = await startAnvil({ chainId: 97, slotsInAnEpoch: 1, args: ["--no-mining", "--base-fee", "0"] });
    const payer = namedWallet("the payer of a stuck payment");
    const payee = namedWallet("the payee of a stuck payment").address;
    await node.rpc("anvil_setBalance", [payer.address, toQuantity(parseEther("100"))]);
    let isMining = false;
    // The pool takes any price, but the validators want 1 gwei. Each look at the finalized block adds one block.
    const endpoint = await listenForRpc(async ({ method, params }) => {
      if (method === "eth_sendRawTransaction") {
        isMining = (Transaction.from(params[0] as string).maxFeePerGas ?? 0n) >= parseUnits("1", "gwei");
      }
      if (isMining && params[0] === "finalized") await node.rpc("evm_mine", []);
      return node.rpc(method, [...params]);
    });
    const list = join(temporaryFolder("fund-"), "funds.json");
    writeFileSync(list, JSON.stringify({ [payee]: parseEther("5").toString() }));
    const args = ["fund", "--network", "bscTestnet", "--list", list, "--yes"];
    const environment = { BSC_TESTNET_RPC: endpoint.url, DEPLOYER_KEY: payer.privateKey };
    try {
      expect((await hardhat(args, { ...environment, GAS_PRICE: "0.1" }, WAITING)).code).to.equal(null);
      const resumed = await hardhat(args, { ...environment, GAS_PRICE: "5" });
      expect(resumed.code, resumed.output).to.equal(0);
      expect(await node.rpc("eth_getBalance", [payee, "finalized"])).to.equal(toQuantity(parseEther("5")));
      expect(await node.rpc("eth_getTransactionCount", [payer.address, "pending"])).to.equal("0x1");
    } finally {
      await endpoint.stop();
      await node.stop();
    }
  });

  it("pays once if it is killed during a broadcast that has not reached the node", async () => {
    const payee = namedWallet("the payee of a lost broadcast").address;
    const killed = new AbortController();
    const endpoint = await listenForRpc(async ({ method, params }) => {
      if (method !== "eth_sendTransaction" || killed.signal.aborted) return network.provider.send(method, [...params]);
      killed.abort();
      return never();
    });
    const list = join(temporaryFolder("fund-"), "funds.json");
    writeFileSync(list, JSON.stringify({ [payee]: "5" }));
    const args = ["fund", "--network", "localhost", "--list", list];
    const environment = { LOCALHOST_RPC: endpoint.url };
    try {
      expect((await hardhat(args, environment, killed.signal)).code).to.equal(null);
      const resumed = await hardhat(args, environment);
      expect(resumed.code, resumed.output).to.equal(0);
      expect(await ethers.provider.getBalance(payee)).to.equal(5n);
    } finally {
      await endpoint.stop();
    }
  });
});
