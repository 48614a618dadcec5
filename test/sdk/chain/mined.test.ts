import { expect } from "chai";
import { ContractFactory, type Wallet } from "ethers";
import { network } from "hardhat";
import { UnconfirmedError } from "../../../sdk/chain/awaitReceipt";
import { deployed, mined } from "../../../sdk/chain/mined";
import {
  BAD_GATEWAY,
  refusing,
  startUnreliableEndpoint,
  type UnreliableEndpoint,
} from "../../support/endpoints/unreliableEndpoint";
import { errorOf } from "../../support/expectError";

const RECEIPT = "eth_getTransactionReceipt";
/** Creates a contract whose code is one zero byte. */
const CREATION = "0x60015ff3";
const REVERTING_CREATION = "0x5f5ffd";

describe("mined and deployed", () => {
  let endpoint: UnreliableEndpoint;
  let wallet: Wallet;

  before(async () => {
    endpoint = await startUnreliableEndpoint();
    wallet = await endpoint.newWallet();
  });
  afterEach(async () => {
    endpoint.reset();
    await network.provider.send("evm_setAutomine", [true]);
  });
  after(() => endpoint.stop());

  /** Keeps new transactions pending until the endpoint has answered one request for a receipt. */
  async function mineAfterFirstPoll(): Promise<void> {
    await network.provider.send("evm_setAutomine", [false]);
    endpoint.inject(RECEIPT, async (pass) => {
      const answer = await pass();
      await network.provider.send("evm_mine");
      return answer;
    });
  }

  it("returns the receipt after one request if the transaction is already mined", async () => {
    const sent = await wallet.sendTransaction({ to: wallet });
    endpoint.reset();
    expect((await mined(sent)).hash).to.equal(sent.hash);
    expect(endpoint.methods).to.deep.equal([RECEIPT]);
  });

  it("returns the receipt of a pending transaction although later requests for it fail", async () => {
    await mineAfterFirstPoll();
    endpoint.inject(RECEIPT, refusing(BAD_GATEWAY), 4);
    expect((await mined(wallet.sendTransaction({ to: wallet }))).status).to.equal(1);
  });

  it("throws if the transaction reverts", async () => {
    await mineAfterFirstPoll();
    const sending = wallet.sendTransaction({ data: REVERTING_CREATION, gasLimit: 100_000 });
    expect((await errorOf(mined(sending), UnconfirmedError)).outcome).to.equal("reverted");
  });

  it("returns a new contract once it has its code", async () => {
    await mineAfterFirstPoll();
    const contract = await deployed(await new ContractFactory([], CREATION, wallet).deploy());
    expect(await contract.getDeployedCode()).to.equal("0x00");
  });
});
