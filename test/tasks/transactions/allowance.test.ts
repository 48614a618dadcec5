import { expect } from "chai";
import hre, { ethers } from "hardhat";
import { setCode } from "@nomicfoundation/hardhat-network-helpers";
import { Interface, concat, dataLength, getAddress, toBeHex } from "ethers";
import { allowPayment, permitPayment } from "../../../tasks/transactions/allowance";
import { openSession } from "../../../tasks/session";
import { writeDeploymentFile, errorMessageOf } from "../support";

const AMOUNT = 5n;
const PAYEE = getAddress(`0x${"fa".repeat(20)}`);
const REASONS = new Interface([
  "error Error(string)",
  "error Panic(uint256)",
  "error OrderExhausted(uint256 amount, uint256 left)",
]);

/** Code that reverts with `data`, which stands behind it, whenever it is called. */
function reverting(data: string): string {
  const length = toBeHex(dataLength(data), 1);
  return concat(["0x60", length, "0x600a5f3960", length, "0x5ffd", data]);
}

/** Lets the payee take a payment, whose own call fails with `reason`; returns what it may take then. */
async function allowanceAfter(reason: string): Promise<bigint> {
  await setCode(PAYEE, reverting(reason));
  const [payer] = await ethers.getSigners();
  const token = await ethers.deployContract("HostileERC20Mock");
  await token.mint(payer!, AMOUNT);
  const payment = { token: await token.getAddress(), amount: AMOUNT, show: String, payee: PAYEE, name: "the payee" };
  const session = await openSession(hre, { deployment: await writeDeploymentFile(), quiet: true });
  await allowPayment(session, payment, { to: PAYEE, data: "0x" });
  return token.allowance(payer!, PAYEE);
}

describe("allowPayment and permitPayment (ERC-20 approvals in tasks)", () => {
  it("approve a third-party token if the simulated payment reverts with a nonstandard error string or a panic", async () => {
    const text = "BEP20: transfer amount exceeds allowance";
    expect(await allowanceAfter(REASONS.encodeErrorResult("Error", [text]))).to.equal(AMOUNT);
    expect(await allowanceAfter(REASONS.encodeErrorResult("Panic", [0x11]))).to.equal(AMOUNT);
  });

  it("fall back to approve if the token does not support permit", async () => {
    await setCode(PAYEE, "0x00");
    const [payer] = await ethers.getSigners();
    const token = await ethers.deployContract("HostileERC20Mock");
    await token.mint(payer!, AMOUNT);
    const payment = { token: await token.getAddress(), amount: AMOUNT, show: String, payee: PAYEE, name: "the payee" };
    const session = await openSession(hre, { deployment: await writeDeploymentFile(), quiet: true });
    const call = { to: PAYEE, data: "0x" };
    expect(await permitPayment(session, payment, call, () => "0x01")).to.equal(call);
    expect(await token.allowance(payer!, PAYEE)).to.equal(AMOUNT);
  });

  it("throw the payment's own error instead of approving if it reverts for a reason other than the allowance", async () => {
    const words = await errorMessageOf(allowanceAfter(REASONS.encodeErrorResult("OrderExhausted", [1n, 0n])));
    expect(words).to.contain("Order exhausted").and.to.contain("the order has already been filled");
  });
});
