import { mine } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import { VoidSigner, Wallet, id, makeError, type Signer } from "ethers";
import { awaitFinality, sendStep } from "../../../deploy/transactions/transactions";
import { BAD_GATEWAY, refusing, startUnreliableEndpoint } from "../../support/endpoints/unreliableEndpoint";
import { rejection } from "../../support/expectError";

const payee = new Wallet(id("a payee of a step")).address;
const call = { to: payee, data: "0x" };

const FAST = { pollMs: 1 };

/** A signer whose node answers a transaction with this error. */
function rejecting(error: unknown): Signer {
  const signer = new VoidSigner(payee, ethers.provider);
  return Object.assign(signer, { sendTransaction: () => Promise.reject(error as Error) });
}

const poolError = (message: string): Error => Object.assign(new Error(message), { code: -32_000 });

describe("sendStep: deployment transactions", () => {
  it("uses the configured gas price and returns the receipt once the transaction is mined", async () => {
    const [signer] = await ethers.getSigners();
    const gasPrice = 5_000_000_000n;
    const receipt = await sendStep(signer as Signer, "a step", call, { fees: () => Promise.resolve({ gasPrice }) });
    expect(receipt.status).to.equal(1);
    expect(receipt.gasPrice).to.equal(gasPrice);
  });

  it("suggests a fix if the node rejects the transaction for a low gas price, a nonce conflict or insufficient funds", async () => {
    const underpriced = {
      code: -32_000,
      message: "transaction gas price below minimum: gas tip cap 1, minimum needed 2",
    };
    const wrapped = makeError("could not coalesce error", "UNKNOWN_ERROR", { error: underpriced });
    const low = await rejection(sendStep(rejecting(wrapped), "a step", call, FAST));
    expect(low.message).to.contain("GAS_PRICE").and.contain(underpriced.message);
    const [other] = (await ethers.getSigners()) as unknown as [Signer];
    for (const message of ["nonce too low", "already known", "replacement transaction underpriced"]) {
      const overtaken = Object.assign(new VoidSigner(await other.getAddress(), ethers.provider), {
        sendTransaction: () =>
          other.sendTransaction({ to: payee, data: "0x01" }).then(() => Promise.reject(poolError(message))),
      });
      const late = await rejection(sendStep(overtaken, "a step", call, FAST));
      expect(late.message).to.contain("no other program").and.not.contain("GAS_PRICE");
    }
    const underfunded = rejecting(poolError("insufficient funds for gas * price + value"));
    expect((await rejection(sendStep(underfunded, "a step", call, FAST))).message).to.contain("Fund the account");
  });

  it("rethrows an unrecognized error unchanged", async () => {
    const error = new Error("the line is dead");
    const caught = await sendStep(rejecting(error), "a step", call, FAST).catch((e: unknown) => e);
    expect(caught).to.equal(error);
  });
});

describe("awaitFinality", () => {
  it("waits through errors until the block that was the latest at its start is finalized", async () => {
    const endpoint = await startUnreliableEndpoint();
    try {
      await mine();
      const genesis = (await ethers.provider.send("eth_getBlockByNumber", ["earliest", false])) as unknown;
      endpoint.inject("eth_getBlockByNumber", refusing(BAD_GATEWAY));
      endpoint.inject("eth_getBlockByNumber", async () => genesis, 2);
      await awaitFinality(endpoint.provider, FAST);
      expect(endpoint.methods.filter((method) => method === "eth_getBlockByNumber")).to.have.lengthOf(4);
    } finally {
      await endpoint.stop();
    }
  });
});
