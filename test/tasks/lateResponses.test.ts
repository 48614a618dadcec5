import { expect } from "chai";
import hre, { ethers } from "hardhat";
import { Wallet, id, parseEther } from "ethers";
import { deploy } from "../../deploy/deployment";
import type { DeploymentEvent } from "../../deploy/deploymentRun";
import { accountsOf } from "../../tasks/signers/accounts";
import type { TaskSigner } from "../../tasks/signers/accounts";
import { openSession, type Session } from "../../tasks/session";
import { submit } from "../../tasks/transactions/submit";
import { businessParameters, optionsFor } from "../support/scenes/deployment";
import { startInProcessEndpoint, type InProcessEndpoint } from "../support/endpoints/inProcessEndpoint";
import { afresh, errorMessageOf, running } from "./support";

const CHAIN = 31_337n;

describe("Hardhat tasks: a wallet that times out but sends the transaction", () => {
  let wallet: InProcessEndpoint;
  let signer: TaskSigner;
  let isLate = true;
  /** Says that its time is over, though a person approves later and the transaction is sent, as a node with a signer does. */
  const tooLate = (method: string, result: unknown): unknown => {
    if (method !== "eth_sendTransaction" || !isLate) return result;
    throw Object.assign(new Error("request timed out"), { code: -32_002 });
  };
  before(async () => {
    wallet = await startInProcessEndpoint(tooLate);
    signer = (await accountsOf(hre, true, CHAIN, { SIGNER_RPC: wallet.url }))[3] as TaskSigner;
  });
  after(() => wallet.stop());

  const sessionOf = async (file: string, nonce?: number): Promise<Session> => ({
    ...(await openSession(hre, { deployment: file, quiet: true, ...(nonce === undefined ? {} : { nonce }) })),
    signer: () => Promise.resolve(signer),
  });

  it("finds the staking transaction on chain, and sends nothing if the task is rerun with its --nonce", async () => {
    const { deployment, file } = await afresh(running);
    const pool = deployment.nodeStaking;
    if (pool === undefined) throw new Error("no nodes here");
    const call = {
      to: await pool.getAddress(),
      data: pool.interface.encodeFunctionData("pledge", [0, 0]),
      value: await pool.priceOf(0),
    };
    const nonce = await signer.getNonce();
    const balance = await ethers.provider.getBalance(signer.address);
    await submit(await sessionOf(file), "Pledge", call);
    expect(await errorMessageOf(submit(await sessionOf(file, nonce), "Pledge", call))).to.contain(
      "has already used this nonce",
    );
    const spent = balance - (await ethers.provider.getBalance(signer.address));
    expect(spent)
      .to.be.greaterThan(call.value)
      .and.lessThan(2n * call.value);
  });

  it("finds the timed-out transaction of a deployment on chain, without --nonce", async () => {
    const sent: string[] = [];
    const observe = ({ step, phase }: DeploymentEvent): void => {
      if (phase !== "sending") return;
      sent.push(step);
      isLate = step === "hand over";
    };
    isLate = false;
    const options = { ...(await optionsFor(await businessParameters())), signer, observe };
    const { deploymentFile } = await deploy(options);
    expect(deploymentFile.handedOver).to.equal(true);
    expect(sent.filter((step) => step === "hand over")).to.have.lengthOf(1);
  });

  it("sends the transactions if the given --nonce has not been used yet", async () => {
    const { file } = await afresh(running);
    const [sender] = await ethers.getSigners();
    const to = new Wallet(id("a payee of a second run")).address;
    const session = await openSession(hre, { deployment: file, quiet: true, nonce: await sender!.getNonce() });
    for (const value of [parseEther("1"), parseEther("2")]) await submit(session, "Pay", { to, data: "0x", value });
    expect(await ethers.provider.getBalance(to)).to.equal(parseEther("3"));
  });
});
