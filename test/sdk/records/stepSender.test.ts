import { mine } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { parseUnits, toBeHex, type Wallet } from "ethers";
import { network } from "hardhat";
import type { CommandOptions } from "../../../sdk/records/commandSender";
import { RecordError } from "../../../sdk/records/recordError";
import { StepSender } from "../../../sdk/records/stepSender";
import { refusing, startUnreliableEndpoint, type UnreliableEndpoint } from "../../support/endpoints/unreliableEndpoint";
import { errorOf } from "../../support/expectError";

const COMMAND = { line: "pay", identity: "pay" };
const PAYMENT = { to: toBeHex(0xc0de, 20), value: 1n, gasLimit: 21_000n };
const at = (gwei: string) => ({ fees: async () => ({ gasPrice: parseUnits(gwei, "gwei") }) });

describe("StepSender: a run that finds an earlier run's transaction in flight", () => {
  let endpoint: UnreliableEndpoint;
  let wallet: Wallet;
  const open = (options: CommandOptions = {}) =>
    StepSender.open(COMMAND, wallet, { pollMs: 0, timeoutMs: 20_000, ...options });

  before(async () => {
    endpoint = await startUnreliableEndpoint();
  });
  beforeEach(async () => {
    endpoint.reset();
    wallet = await endpoint.newWallet();
    await network.provider.send("evm_setAutomine", [false]);
    const impatient = await open({ ...at("10"), timeoutMs: 0 });
    await errorOf(impatient.send("Pay", PAYMENT), RecordError);
  });
  afterEach(() => network.provider.send("evm_setAutomine", [true]));
  after(() => endpoint.stop());

  it("replaces it at the same nonce without a flag if the price has risen", async () => {
    endpoint.inject("eth_sendRawTransaction", (pass) => pass().finally(() => mine()));
    await open(at("20"));
    const block = await endpoint.provider.getBlock("latest");
    expect(await block?.getTransaction(0)).to.include({ nonce: 0, gasPrice: parseUnits("20", "gwei") });
    expect(await wallet.getNonce("pending")).to.equal(1);
  });

  it("leaves it to the chain to show the outcome if the endpoint can no longer trace it", async () => {
    await mine();
    await mine(1_000);
    const head = await endpoint.provider.getBlockNumber();
    endpoint.inject("eth_getTransactionReceipt", async () => null, Infinity);
    endpoint.inject(
      "eth_getBlockByNumber",
      (pass, [, isFull]) => (isFull ? Promise.resolve({ transactions: [] }) : pass()),
      Infinity,
    );
    endpoint.inject(
      "eth_getTransactionCount",
      (pass, params) => (Number(params[1]) < head ? refusing("missing trie node")(pass, params) : pass()),
      Infinity,
    );
    expect((await open()).hasStepInFlight).to.equal(false);
    expect(await wallet.getNonce("pending")).to.equal(1);
  });
});
