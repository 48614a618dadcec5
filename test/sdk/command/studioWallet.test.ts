import { expect } from "chai";
import { parseUnits, toBeHex, type Wallet } from "ethers";
import { ethers, network } from "hardhat";
import { CommandError } from "../../../sdk/command/commandError";
import { withStudio, type Studio } from "../../../sdk/command/studio";
import { StudioWallet } from "../../../sdk/command/studioWallet";
import { listen, type Listening } from "../../support/endpoints/loopback";
import {
  BAD_GATEWAY,
  losing,
  refusing,
  startUnreliableEndpoint,
  type UnreliableEndpoint,
} from "../../support/endpoints/unreliableEndpoint";
import { errorOf } from "../../support/expectError";

const CONTRACT = toBeHex(0xc0de, 20);
const RAW = "eth_sendRawTransaction";

describe("withStudio: paying through an unreliable RPC endpoint", () => {
  let endpoint: UnreliableEndpoint;
  let site: Listening;
  let account: Wallet;
  let lines: string[];

  before(async () => {
    endpoint = await startUnreliableEndpoint();
    const names = ["GameAssets", "GameQuests", "GameEngine", "Marketplace", "RevenueSplitter", "RollupVault"];
    const contracts = Object.fromEntries(names.map((name) => [name, CONTRACT]));
    const onchain = { chains: [{ walletRpc: endpoint.url }], contracts };
    const network = { state: "ready", chainId: 31_337, rollup: CONTRACT, onchain };
    site = await listen((_, reply) => reply.end(JSON.stringify(network)));
  });
  beforeEach(async () => {
    endpoint.reset();
    endpoint.inject("eth_call", async () => toBeHex(CONTRACT, 32));
    account = await endpoint.newWallet();
    lines = [];
  });
  after(() => Promise.all([site.stop(), endpoint.stop()]));

  const run = <Result>(work: (studio: Studio) => Promise<Result>, options = {}) =>
    withStudio({ site: site.url, key: account.privateKey, say: (line) => lines.push(line), ...options }, work);
  const pay = ({ wallet }: Studio) => wallet.sendCall("Pay", { to: CONTRACT, value: 1n });
  const direct = () => account.connect(ethers.provider);

  it("prints the hash and pays once if the broadcast and a request for the receipt fail", async () => {
    endpoint.inject(RAW, losing(BAD_GATEWAY));
    endpoint.inject("eth_getTransactionReceipt", refusing("transaction indexing is in progress"));
    const receipt = await run(pay);
    expect(lines.join()).to.contain(receipt.hash);
    expect(await direct().getNonce()).to.equal(1);
  });

  it("throws a CommandError if another transaction takes the nonce", async () => {
    endpoint.inject(RAW, async () => (await direct().sendTransaction({ to: CONTRACT })).hash);
    expect((await errorOf(run(pay), CommandError)).cause).to.include({ outcome: "replaced" });
  });

  it("replaces a pending transaction without a record at the given nonce and gas price", async () => {
    const gasPrice = parseUnits("500", "gwei");
    await network.provider.send("evm_setAutomine", [false]);
    await direct().sendTransaction({ to: CONTRACT });
    endpoint.inject(RAW, (pass) => pass().finally(() => network.provider.send("evm_mine")));
    const paying = run(pay, { nonce: 0, gasPrice }).finally(() => network.provider.send("evm_setAutomine", [true]));
    expect((await paying).gasPrice).to.equal(gasPrice);
    expect(await direct().getNonce("pending")).to.equal(1);
  });

  it("counts only the increase of a replacement against the spending limit", async () => {
    const wallet = new StudioWallet(account.privateKey, ethers.provider, { limitWei: 200n, say: () => undefined });
    const sign = (nonce: number, gasPrice: bigint) =>
      wallet.signTransaction({ to: CONTRACT, gasLimit: 1n, nonce, gasPrice });
    await sign(0, 100n);
    await sign(0, 140n);
    await errorOf(sign(0, 201n), CommandError);
    await errorOf(sign(1, 61n), CommandError);
    await sign(1, 60n);
  });

  it("starts its work only after an earlier run's transaction is mined", async () => {
    await network.provider.send("evm_setAutomine", [false]);
    await direct()
      .sendTransaction({ to: CONTRACT })
      .finally(() => network.provider.send("evm_setAutomine", [true]));
    endpoint.inject("eth_getTransactionCount", (pass) => pass(), 2);
    endpoint.inject("eth_getTransactionCount", (pass) => network.provider.send("evm_mine").then(pass));
    expect(await run(() => direct().getNonce())).to.equal(1);
  });
});
