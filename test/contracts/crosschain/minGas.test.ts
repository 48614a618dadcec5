import { expect } from "chai";
import { zeroPadBytes } from "ethers";
import { encodeDelivery } from "../../../protocol/crosschain/delivery";
import { encodeMessage } from "../../../protocol/crosschain/message";
import {
  LIMITS,
  PAYLOAD,
  REMOTE_CHAIN,
  REMOTE_GATEWAY,
  deployGatewayWithReceiver,
  load,
  type ReceiverFixture,
} from "../../support/contracts/crosschain";

const MIN_GAS = 1_000_000n;
/** More than a recipient uses before it reads its remaining gas, even when it is instrumented for coverage. */
const ENTRY_GAS = 5_000n;

/** Delivers the newest message. */
function deliver({ gateway, remote, wallets }: ReceiverFixture, gasLimit = 5_000_000n) {
  const from = BigInt(remote.messages.length);
  return gateway.deliver(encodeDelivery(remote.delivery(wallets, { from })), { gasLimit });
}

describe("Gateway.setMinGas, which sets the minimum gas that message recipients get", () => {
  it("reverts for an unknown lane, or a minimum above 5,000,000 gas", async () => {
    const { gateway } = await load(deployGatewayWithReceiver);
    await expect(gateway.setMinGas(57n, 1n)).to.be.revertedWithCustomError(gateway, "UnknownLane").withArgs(57n);
    await expect(gateway.setMinGas(REMOTE_CHAIN, 5_000_001n))
      .to.be.revertedWithCustomError(gateway, "GasLimitTooHigh")
      .withArgs(5_000_001n, 5_000_000n);
  });

  it("changes only the minimum gas of the given lane", async () => {
    const { gateway } = await load(deployGatewayWithReceiver);
    await gateway.addLane(57n, REMOTE_GATEWAY, LIMITS);
    const before = await gateway.laneState(REMOTE_CHAIN);
    await expect(gateway.setMinGas(REMOTE_CHAIN, 5_000_000n))
      .to.emit(gateway, "MinGasSet")
      .withArgs(REMOTE_CHAIN, 5_000_000n);
    expect(await gateway.laneState(REMOTE_CHAIN)).to.deep.equal([...before.slice(0, -1), 5_000_000n]);
    expect((await gateway.laneState(57n)).minGas).to.equal(0n);
  });

  it("lets a message succeed that was sent earlier with too little gas [MSG-15]", async () => {
    const fixture = await load(deployGatewayWithReceiver);
    const { gateway, remote, receiver, recipient } = fixture;
    const message = { recipient, payload: PAYLOAD.needGas(800_000n), gasLimit: 250_000n, reclaimable: true };
    remote.send(message);
    await deliver(fixture);
    remote.send(message);
    await gateway.setMinGas(REMOTE_CHAIN, MIN_GAS);
    await deliver(fixture);
    expect(await receiver.received()).to.deep.equal([remote.receiveId(2n)]);
  });

  it("gives the recipient the higher of the minimum and the message's gas limit [MSG-15]", async () => {
    const fixture = await load(deployGatewayWithReceiver);
    const { gateway, remote, receiver, recipient } = fixture;
    await gateway.setMinGas(REMOTE_CHAIN, MIN_GAS);
    for (const [gasLimit, expected] of [
      [0n, MIN_GAS],
      [2n * MIN_GAS, 2n * MIN_GAS],
    ] as const) {
      remote.send({ recipient, gasLimit });
      await deliver(fixture);
      expect(await receiver.lastGas()).to.be.within(expected - ENTRY_GAS, expected);
    }
  });

  it("makes a delivery revert with InsufficientGas if the deliverer supplies less than the minimum gas [MSG-15]", async () => {
    const fixture = await load(deployGatewayWithReceiver);
    const { gateway, remote, recipient } = fixture;
    await gateway.setMinGas(REMOTE_CHAIN, MIN_GAS);
    remote.send({ recipient });
    await expect(deliver(fixture, MIN_GAS)).to.be.revertedWithCustomError(gateway, "InsufficientGas");
  });

  it("applies to the retry of a message that failed before the minimum was set [MSG-15]", async () => {
    const fixture = await load(deployGatewayWithReceiver);
    const { gateway, remote, recipient } = fixture;
    remote.send({ recipient, payload: PAYLOAD.needGas(400_000n), gasLimit: 250_000n });
    await deliver(fixture);
    await gateway.setMinGas(REMOTE_CHAIN, MIN_GAS);
    const retry = (gasLimit: bigint) => gateway.retry(REMOTE_CHAIN, encodeMessage(remote.messages[0]!), { gasLimit });
    await expect(retry(MIN_GAS)).to.be.revertedWithCustomError(gateway, "InsufficientGas");
    await expect(retry(2n * MIN_GAS)).to.emit(gateway, "MessageRetried");
  });

  it("gives the recipient of a retried 48,000-byte message at least as much gas as in a normal delivery [MSG-15]", async () => {
    const fixture = await load(deployGatewayWithReceiver);
    const { gateway, remote, receiver, recipient } = fixture;
    remote.send({ recipient, payload: zeroPadBytes(PAYLOAD.revert, 48_000) });
    await deliver(fixture);
    await receiver.setHealed(true);
    const gasLimit = 5n * MIN_GAS;
    await gateway.setMinGas(REMOTE_CHAIN, gasLimit);
    remote.send({ recipient });
    await deliver(fixture, 2n * gasLimit);
    const delivered = await receiver.lastGas();
    const message = encodeMessage(remote.messages[0]!);
    const revertData = await gateway.retry.staticCall(REMOTE_CHAIN, message, { gasLimit }).then(
      () => "0x",
      (error: { readonly data: string }) => error.data,
    );
    const [, available, required] = gateway.interface.decodeErrorResult("InsufficientGas", revertData);
    await gateway.retry(REMOTE_CHAIN, message, { gasLimit: gasLimit + BigInt(required) - BigInt(available) });
    expect(await receiver.lastGas()).to.be.at.least(delivered);
  });
});
