import { mine, setBalance, takeSnapshot } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { Wallet, ZeroAddress, parseEther } from "ethers";
import { ethers } from "hardhat";
import type { ChainConfig } from "../../../relayer/config/config";
import { Store } from "../../../relayer/store/store";
import type { VerifiedBlock } from "../../../runtime/ports";
import { VisitorRpc } from "../../../runtime/chain/endpoints/visitorRpc";
import { SimpleTxManager } from "../../../runtime/txManager/simpleTxManager";
import { systemClock as clock } from "../../../runtime/systemClock";
import { reservePercentFor } from "../../../services/sponsor/budget";
import { SponsorAccount, UNAFFORDABLE, succeeded } from "../../../services/sponsor/sponsorAccount";
import { startInProcessEndpoint, type InProcessEndpoint } from "../../support/endpoints/inProcessEndpoint";

describe("SponsorAccount", () => {
  const { signal } = new AbortController();
  let endpoint: InProcessEndpoint;
  let store: Store;
  before(async () => {
    endpoint = await startInProcessEndpoint();
    store = await Store.open({ sqlite: ":memory:" });
  });
  after(() => Promise.all([endpoint.stop(), store.close()]));

  /** Returns a sponsor's account with this balance. Its reserve is 5 BNB. */
  async function accountWith(balance: bigint) {
    const signer = Wallet.createRandom();
    await setBalance(signer.address, balance);
    const endpoints: ChainConfig["endpoints"] = [{ url: endpoint.url, operator: "one", own: true }];
    const chain = { chainId: 31_337n, endpoints, maxGasPrice: 10n ** 12n, requestTimeoutMs: 30_000, pollMs: 10 };
    let polls = 0;
    const finalized = async () => {
      polls++;
      return { number: BigInt(await ethers.provider.getBlockNumber()) } as VerifiedBlock;
    };
    const account = new SponsorAccount(chain as ChainConfig, {
      store,
      clock,
      rollup: { chainId: chain.chainId, rollup: ZeroAddress },
      txManager: new SimpleTxManager({ ...chain, signer, clock, store: store.transactions, fees: chain }),
      reader: { estimateGas: async () => 21_000n, finalized },
      visitors: VisitorRpc.of("sponsor", { url: "http://127.0.0.1:1", totalCallsPerSecond: 0 }, clock),
    });
    return { account, polls: () => polls };
  }

  it("keeps the reserve from calls that only cost gas, and gives part of it to a call that protects a wager", async () => {
    const { account } = await accountWith(parseEther("3"));
    const call = { to: Wallet.createRandom().address, data: "0x" };
    expect(await account.send("quest", call, signal)).to.equal(UNAFFORDABLE);
    expect(await account.send("free table", call, signal, reservePercentFor(0n, 1n))).to.equal(UNAFFORDABLE);
    expect(succeeded(await account.send("wager", call, signal, reservePercentFor(1n, 1n)))).to.equal(true);
  });

  it("counts the gas of pending calls, so that concurrent ones cannot use the reserve", async () => {
    const { account } = await accountWith(0n);
    const call = { to: Wallet.createRandom().address, data: "0x", maxGas: 100_000n };
    await setBalance(account.address, account.reserve + (await account.costOf(call.maxGas, signal)));
    const sent = await Promise.all(["one", "two"].map((key) => account.send(key, call, signal)));
    expect(sent.map(succeeded)).to.deep.equal([true, false]);
  });

  it("resends a transaction after each reorg that drops it, pays only once, and stops polling when it is final", async () => {
    const { account, polls } = await accountWith(parseEther("100"));
    const { address: to } = Wallet.createRandom();
    const fork = await takeSnapshot();
    await account.send("advance", { to, data: "0x", value: 7n }, signal);
    for (const blocks of [1, 2]) {
      await fork.restore();
      await mine(blocks);
      expect(await ethers.provider.getBalance(to)).to.equal(0n);
      await account.step(signal);
      expect(await ethers.provider.getBalance(to)).to.equal(7n);
    }
    await account.step(signal);
    await account.step(signal);
    expect([await ethers.provider.getBalance(to), polls()]).to.deep.equal([7n, 3]);
  });
});
