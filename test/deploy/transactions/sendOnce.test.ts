import { expect } from "chai";
import { JsonRpcProvider, Wallet, id, parseEther, type Signer } from "ethers";
import hre, { ethers, network } from "hardhat";
import { setBalance } from "@nomicfoundation/hardhat-network-helpers";
import { BalancedSigner } from "../../../deploy/transactions/balancedEndpoint";
import { TransactionRejected, sendOnce } from "../../../deploy/transactions/sendOnce";
import { sendAndWait } from "../../../deploy/transactions/transactions";
import { openSession } from "../../../tasks/session";
import { submit } from "../../../tasks/transactions/submit";
import { intercepting } from "../../support/endpoints/intercepting";
import { listenForRpc, type Listening } from "../../support/endpoints/loopback";
import { errorOf } from "../../support/expectError";

const call = { to: new Wallet(id("a payee of a repeated transaction")).address, data: "0x12" };

describe("sendOnce: transaction retries in tasks and deployments", () => {
  let endpoint: Listening;
  let provider: JsonRpcProvider;
  let wallet: Wallet;
  /** The errors for the next broadcasts. With `isTaken`, the transaction reaches the chain all the same. */
  let faults: { readonly message: string; readonly isTaken?: boolean }[];
  let broadcasts: number;

  before(async () => {
    endpoint = await listenForRpc(async ({ method, params }) => {
      const isBroadcast = method === "eth_sendRawTransaction";
      if (isBroadcast) broadcasts++;
      const fault = isBroadcast ? faults.shift() : undefined;
      const result = fault === undefined || fault.isTaken ? await network.provider.send(method, [...params]) : null;
      if (fault !== undefined) throw new Error(fault.message);
      return result;
    });
    provider = new JsonRpcProvider(endpoint.url, 31_337, { staticNetwork: true, cacheTimeout: -1, batchMaxCount: 1 });
    wallet = new Wallet(id("a sender of repeated transactions"), provider);
    await setBalance(wallet.address, parseEther("1"));
  });
  beforeEach(() => {
    faults = [];
    broadcasts = 0;
  });
  after(() => {
    provider.destroy();
    return endpoint.stop();
  });

  /** Runs `send`, and returns the number of broadcasts and of mined transactions. */
  async function counts(send: () => Promise<unknown>): Promise<readonly number[]> {
    const before = await wallet.getNonce();
    await send();
    return [broadcasts, (await wallet.getNonce()) - before];
  }
  const deploying = (signer: Signer) => () =>
    sendAndWait({ signer, provider, confirmations: 1, pollMs: 0 }, "step", call);

  for (const message of [
    "in-flight transaction limit reached for delegated accounts",
    "gapped-nonce tx from delegated accounts",
    "authority already reserved",
    "txpool is full",
    "transaction underpriced",
  ]) {
    it(`retries the broadcast after the node error "${message}"`, async () => {
      faults = [{ message }, { message }];
      expect(await counts(deploying(wallet))).to.deep.equal([3, 1]);
    });
  }

  for (const message of ["already known", "nonce too low", "request timed out"]) {
    it(`does not resend a transaction that reached the pool even though the node responded with "${message}"`, async () => {
      faults = [{ message, isTaken: true }];
      expect(await counts(deploying(BalancedSigner.over(wallet, { pollMs: 0 })))).to.deep.equal([1, 1]);
    });
  }

  it("sends the transaction exactly once if the connection breaks before or after the node receives it", async () => {
    let attempts = 0;
    const signer = Object.assign(wallet.connect(provider), {
      async sendTransaction(request: Parameters<Signer["sendTransaction"]>[0]): Promise<never> {
        if (++attempts === 2) await wallet.sendTransaction(request);
        throw Object.assign(new Error("socket hang up"), { code: "ECONNRESET" });
      },
    });
    expect(await counts(deploying(signer))).to.deep.equal([1, 1]);
  });

  it("throws a nonceUsed error if an identical transaction was already mined before sendOnce was called", async () => {
    const { nonce } = await wallet.sendTransaction(call);
    const sending = sendOnce({ signer: wallet, provider, pollMs: 0 }, { ...call, nonce, gasLimit: 30_000 });
    expect((await errorOf(sending, TransactionRejected)).kind).to.equal("nonceUsed");
  });

  it("gives up at once if the gas price is below the node's minimum, and after 12 attempts if the pool stays full", async () => {
    for (const [message, attempts] of [
      ["transaction gas price below minimum: gas tip cap 1, minimum needed 2", 1],
      ["txpool is full", 12],
    ] as const) {
      faults = Array.from({ length: 20 }, () => ({ message }));
      broadcasts = 0;
      const transaction = { ...call, nonce: await wallet.getNonce() };
      await errorOf(sendOnce({ signer: wallet, provider, pollMs: 0 }, transaction), TransactionRejected);
      expect(broadcasts).to.equal(attempts);
    }
  });

  it('gives up searching for a transaction that the node reports as "already known", even if the node returns blocks endlessly', async () => {
    let requests = 0;
    const endless = intercepting(ethers.provider, (method) => {
      if (method !== "eth_getBlockByNumber") return undefined;
      if (++requests === 1) throw new Error("limit exceeded");
      return requests < 10_000 ? { transactions: [] } : null;
    });
    faults = [{ message: "already known" }];
    const transaction = { ...call, nonce: await wallet.getNonce() };
    await errorOf(sendOnce({ signer: wallet, provider: endless, pollMs: 0 }, transaction), TransactionRejected);
    expect(requests).to.be.lessThan(10_000);
  });

  it("throws an error that suggests the --nonce option if a broadcast times out and its retry then fails", async () => {
    const session = { ...(await openSession(hre, { quiet: true })), signer: () => Promise.resolve(wallet) };
    for (const message of ["nein", "insufficient funds for gas * price + value"]) {
      faults = [{ message: "request timed out" }, { message }];
      expect((await errorOf(submit(session, "Pay", call), Error)).message).to.contain("--nonce");
    }
  });

  it("retries a task's transaction too, and transfers its value only once", async () => {
    const session = { ...(await openSession(hre, { quiet: true })), signer: () => Promise.resolve(wallet) };
    faults = [{ message: "txpool is full" }, { message: "already known", isTaken: true }];
    expect(await counts(() => submit(session, "Pay", { ...call, value: 5n }))).to.deep.equal([2, 1]);
    expect(await ethers.provider.getBalance(call.to)).to.equal(5n);
  });
});
