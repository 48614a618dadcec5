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
import { SponsorAccount } from "../../../services/sponsor/sponsorAccount";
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

  it("resends a transaction after each reorg that drops it, pays only once, and stops polling when it is final", async () => {
    const signer = Wallet.createRandom();
    const { address: to } = Wallet.createRandom();
    await setBalance(signer.address, parseEther("100"));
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
      visitors: VisitorRpc.of("sponsor", { urls: [], totalCallsPerSecond: 0 }, clock),
    });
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
    expect([await ethers.provider.getBalance(to), polls]).to.deep.equal([7n, 3]);
  });
});
