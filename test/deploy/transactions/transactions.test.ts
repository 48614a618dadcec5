import { expect } from "chai";
import { ethers, network } from "hardhat";
import { VoidSigner, Wallet, id, makeError, parseEther, type Signer } from "ethers";
import { awaitPending, sendStep } from "../../../deploy/transactions/transactions";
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
    expect(low.key).to.equal("GAS_PRICE");
    expect(low.message).to.contain(underpriced.message);
    const [other] = (await ethers.getSigners()) as unknown as [Signer];
    for (const message of ["nonce too low", "already known", "replacement transaction underpriced"]) {
      const overtaken = Object.assign(new VoidSigner(await other.getAddress(), ethers.provider), {
        sendTransaction: () =>
          other.sendTransaction({ to: payee, data: "0x01" }).then(() => Promise.reject(poolError(message))),
      });
      const late = await rejection(sendStep(overtaken, "a step", call, FAST));
      expect(late.key).to.equal(undefined);
      expect(late.message).to.contain("no other deployment");
    }
    const underfunded = rejecting(poolError("insufficient funds for gas * price + value"));
    expect((await rejection(sendStep(underfunded, "a step", call, FAST))).message).to.contain(
      "Fund the sending account",
    );
  });

  it("rethrows an unrecognized error unchanged", async () => {
    const error = new Error("the line is dead");
    const caught = await sendStep(rejecting(error), "a step", call, FAST).catch((e: unknown) => e);
    expect(caught).to.equal(error);
  });

  it("waits in awaitPending until the deployer's pending transactions are mined", async () => {
    const [funder] = await ethers.getSigners();
    const wallet = new Wallet(id("an interrupted deployer"), ethers.provider);
    await funder?.sendTransaction({ to: wallet.address, value: parseEther("1") });
    await network.provider.send("evm_setAutomine", [false]);
    try {
      await wallet.sendTransaction({ to: payee, value: 1n, gasLimit: 21_000n });
      let settled = false;
      const waiting = awaitPending(wallet, FAST).then(() => {
        settled = true;
      });
      await new Promise((resolve) => setTimeout(resolve, 20));
      expect(settled).to.equal(false);
      await network.provider.send("evm_mine");
      await waiting;
      expect(await ethers.provider.getTransactionCount(wallet.address)).to.equal(1);
    } finally {
      await network.provider.send("evm_setAutomine", [true]);
    }
  });
});
