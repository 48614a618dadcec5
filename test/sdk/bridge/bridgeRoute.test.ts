import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ethers } from "hardhat";
import { encodeDelivery } from "../../../protocol/crosschain/delivery";
import { decodeMessage, encodeMessage } from "../../../protocol/crosschain/message";
import {
  BridgeRoute,
  GatewayClient,
  TokenBridge,
  availableFrom,
  findMessage,
  sendCall,
  type BridgeProvider,
  type NetworkProvider,
} from "../../../sdk/exports/bridge";
import {
  DAY,
  LIMITS,
  PAYLOAD,
  REMOTE_CHAIN,
  deployGateway,
  deployGatewayWithReceiver,
  load,
} from "../../support/contracts/crosschain";
import { lockboxRolesOf } from "../../support/contracts/lockbox";
import { UNLIMITED, actors, paramsOf, rolesOf } from "../../support/contracts/qsc";
import { codeOf, failureOf } from "../../support/failures";

const HELD = 10_000n;
const WEI_PER_GAS = 1_000_000n;
/** The lane's maximum gas. It is low because the test chain needs a lot of memory to burn gas. */
const MAX_GAS = 1_000_000n;

/** The test chain under the remote chain's ID, because a gateway cannot have a lane to its own chain. */
const provider: NetworkProvider = {
  call: (request) => ethers.provider.call(request),
  getCode: (address) => ethers.provider.getCode(address),
  getBlock: (tag) => ethers.provider.getBlock(tag),
  getNetwork: async () => ({ chainId: REMOTE_CHAIN }),
};

/** A lockbox and a bridgeable token that share one gateway. Each is linked to the other as if it were remote. */
async function deployRoutes() {
  const fixture = await deployGateway();
  const of = await actors();
  const token = await ethers.deployContract("TaxingERC20Mock", [of.alice, HELD]);
  const holdings = [{ account: of.alice, amount: HELD }];
  const params = paramsOf(of, { roles: { ...rolesOf(of), adminDelay: 0n }, cap: 0n, holdings });
  const qsc = await ethers.deployContract("QSC", [params, fixture.gateway]);
  const links = [{ chainId: REMOTE_CHAIN, counterpart: qsc, inbound: UNLIMITED }];
  const lockbox = await ethers.deployContract("Lockbox", [token, fixture.gateway, lockboxRolesOf(of), links]);
  await qsc.connect(of.linker).link(REMOTE_CHAIN, lockbox, UNLIMITED);
  await fixture.gateway.setFees(REMOTE_CHAIN, { base: 0n, perGas: 1n, perByte: 0n });
  await fixture.gateway.setLimits(REMOTE_CHAIN, { ...LIMITS, maxGas: MAX_GAS });
  const out = await BridgeRoute.connect(await lockbox.getAddress(), provider, provider);
  const back = await BridgeRoute.connect(await qsc.getAddress(), provider, provider);
  const request = { sender: of.alice.address, receiver: of.bob.address, amount: 400n };
  return { ...fixture, ...of, token, qsc, lockbox, out, back, request };
}

/** Alice has locked 400 tokens in a transfer that is still pending. */
async function withTransfer() {
  const fixture = await deployRoutes();
  const { out, alice, request } = fixture;
  return { ...fixture, id: out.source.transferId(await sendCall(alice, await out.transfer(request))) };
}

describe("BridgeRoute", () => {
  it("finds the token's counterpart on the target chain, and requires an ERC-20 approval only for a lockbox", async () => {
    const { out, back, token, qsc, lockbox, request } = await load(withTransfer);
    expect([out.source.token, out.target.address]).to.deep.equal([token.target, qsc.target]);
    expect(await out.quote()).to.include({ gasLimit: 250_000n, fee: 250_000n * WEI_PER_GAS });
    const approval = { kind: "erc20", token: token.target, spender: lockbox.target, amount: 400n };
    expect((await out.transfer(request)).approval).to.deep.equal(approval);
    expect((await back.transfer(request)).approval).to.equal(undefined);
    expect(await failureOf(BridgeRoute.connect(out.source.address, provider, ethers.provider))).to.equal(
      "ChainNotLinked",
    );
  });

  it("reports a transfer's status as inTransit, paused and finally succeeded", async () => {
    const { out, id, token, lockbox, gateway, remote, wallets } = await load(withTransfer);
    expect(await token.balanceOf(lockbox)).to.equal(400n);
    expect(await out.status(id)).to.equal("inTransit");
    await gateway.pauseLane(REMOTE_CHAIN);
    expect(await out.status(id)).to.equal("paused");
    await gateway.unpauseLane(REMOTE_CHAIN);
    remote.deliverBatch(1n);
    await gateway.deliver(encodeDelivery(remote.delivery(wallets, { resultsFrom: 0 })));
    expect(await out.status(id)).to.equal("succeeded");
  });

  it("lets any account reclaim a failed transfer once, refunding its sender", async () => {
    const { out, id, token, alice, bob, gateway, remote, wallets } = await load(withTransfer);
    const reclaim = out.source.reclaim(id);
    expect(await failureOf(sendCall(bob, reclaim))).to.equal("NotReclaimable");
    remote.deliverBatch(1n, 1n);
    await gateway.deliver(encodeDelivery(remote.delivery(wallets, { resultsFrom: 0 })));
    expect(await out.status(id)).to.equal("reclaimable");
    expect(await out.source.refund(id)).to.deep.equal({ holder: alice.address, amount: 400n });
    const receipt = await sendCall(bob, reclaim);
    expect([await out.status(id), await token.balanceOf(alice)]).to.deep.equal(["refunded", HELD]);
    expect(await failureOf(sendCall(bob, reclaim))).to.equal("NothingToReclaim");
    expect(() => out.source.transferId(receipt)).to.throw("NO_TRANSFER");
  });

  it("pays for more delivery gas if the token needs it, and throws DELIVERY_WOULD_FAIL above the lane's maximum", async () => {
    const { back, token, request } = await load(withTransfer);
    await token.setTransferGas(300_000n);
    expect((await back.transfer(request)).value).to.equal(500_000n * WEI_PER_GAS);
    await token.setTransferGas(MAX_GAS);
    expect(await codeOf(back.transfer(request))).to.equal("DELIVERY_WOULD_FAIL");
  });

  it("builds a transfer that reverts with WrongFee if the fee is raised before it is sent", async () => {
    const { back, alice, gateway, request } = await load(withTransfer);
    const call = await back.transfer(request);
    await gateway.setFees(REMOTE_CHAIN, { base: 1n, perGas: 1n, perByte: 0n });
    expect(await failureOf(sendCall(alice, call))).to.equal("WrongFee");
  });

  it("rejects a transfer that exceeds the balance, has a zero amount or uses a paused lockbox", async () => {
    const { out, back, lockbox, pauser, request } = await load(withTransfer);
    for (const route of [out, back]) {
      expect(await failureOf(route.transfer({ ...request, amount: HELD + 1n }))).to.equal("ERC20InsufficientBalance");
      expect(await failureOf(route.transfer({ ...request, amount: 0n }))).to.equal("ExchangeAmountOutOfRange");
    }
    await lockbox.connect(pauser).pause();
    expect(await failureOf(out.transfer(request))).to.equal("EnforcedPause");
  });

  it("rejects a transfer above the target chain's inbound rate limit, and reports the scheduled limit increase", async () => {
    const { back, lockbox, linker, request } = await load(withTransfer);
    await lockbox.connect(linker).setInboundLimit(REMOTE_CHAIN, { capacity: 100n, window: DAY });
    await lockbox.connect(linker).setInboundLimit(REMOTE_CHAIN, { capacity: 500n, window: DAY });
    expect(await codeOf(back.transfer(request))).to.equal("DELIVERY_WOULD_FAIL");
    expect(await failureOf(back.transfer(request))).to.equal("InboundLimitExceeded");
    const { from } = await lockbox.inboundLimit(REMOTE_CHAIN);
    const { next } = await back.target.inboundLimit(REMOTE_CHAIN);
    expect(next).to.deep.equal({ capacity: 500n, window: DAY, from });
  });

  it("rejects a transfer while the lane is paused or the signer set has expired", async () => {
    const { out, gateway, request } = await load(withTransfer);
    await time.increase(7n * DAY);
    expect(await codeOf(out.check(request))).to.equal("SIGNERS_EXPIRED");
    await gateway.pauseLane(REMOTE_CHAIN);
    expect(await failureOf(out.check(request))).to.equal("LanePaused");
  });

  describe("with a stubbed target chain", () => {
    const routeWith = ({ source, target }: BridgeRoute, changes: Partial<BridgeProvider>): BridgeRoute => {
      const gateway = new GatewayClient(target.gateway.address, REMOTE_CHAIN, { ...provider, ...changes });
      return new BridgeRoute(source, new TokenBridge(target.address, target.token, gateway));
    };

    it("throws RECEIVER_NOT_DEPLOYED if the receiver is a contract on the source chain but has no code on the target chain", async () => {
      const { out, manager, request } = await load(withTransfer);
      const toContract = { ...request, receiver: await manager.getAddress() };
      const route = routeWith(out, { getCode: async () => "0x" });
      expect(await codeOf(out.check(toContract))).to.equal("done");
      expect(await codeOf(route.check(toContract))).to.equal("RECEIVER_NOT_DEPLOYED");
    });

    it("reports an RPC timeout during the delivery simulation as TIMEOUT, not as a failed delivery", async () => {
      const { out, request } = await load(withTransfer);
      const timeout = Object.assign(new Error("no response"), { code: "TIMEOUT" });
      const route = routeWith(out, { call: (call) => (call.gasLimit ? Promise.reject(timeout) : provider.call(call)) });
      expect(await codeOf(route.check(request))).to.equal("TIMEOUT");
    });
  });
});

describe("availableFrom", () => {
  it("returns the time at which an amount fits the bridge rate limit: now, after a refill, once a higher limit starts, or never", () => {
    const limit = {
      available: 10n,
      capacity: 100n,
      window: 1_000n,
      next: { capacity: 500n, window: 1n, from: 9_000n },
    };
    const times = [10n, 60n, 500n, 501n].map((amount) => availableFrom(limit, amount, 2_000n));
    expect(times).to.deep.equal([2_000n, 2_501n, 9_000n, undefined]);
  });
});

describe("GatewayClient", () => {
  it("tops up a pending message's delivery fee, and finds the message in the logs", async () => {
    const { out, id, bob, qsc } = await load(withTransfer);
    const { gateway } = out.source;
    await sendCall(bob, gateway.topUp(id, WEI_PER_GAS));
    expect(await gateway.deliveryFee(id)).to.equal(250_001n * WEI_PER_GAS);
    expect(await failureOf(sendCall(bob, gateway.topUp(id, 1n)))).to.equal("InvalidTopUp");
    const message = decodeMessage((await findMessage(ethers.provider, gateway.address, id)) ?? "0x");
    expect(message).to.include({ seq: 1n, recipient: qsc.target, gasLimit: 250_000n, reclaimable: true });
    expect(await findMessage(ethers.provider, gateway.address, ethers.ZeroHash)).to.equal(undefined);
  });

  it("reports a message's delivery status, and retries a failed message", async () => {
    const { gateway, target, remote, wallets, receiver, recipient } = await loadFixture(deployGatewayWithReceiver);
    const client = new GatewayClient(target.gateway, target.chainId, ethers.provider);
    const chain = remote.copy();
    const message = chain.send({ recipient, payload: PAYLOAD.revert });
    const id = chain.receiveId(1n);
    expect(await client.deliveryStatus(ethers.ZeroHash)).to.equal("unknown");
    expect(await client.deliveryStatus(id)).to.equal("pending");
    await gateway.deliver(encodeDelivery(chain.delivery(wallets)));
    expect(await client.deliveryStatus(id)).to.equal("retriable");
    await receiver.setHealed(true);
    await sendCall((await actors()).bob, client.retry(REMOTE_CHAIN, encodeMessage(message)));
    expect(await client.deliveryStatus(id)).to.equal("delivered");
  });
});
