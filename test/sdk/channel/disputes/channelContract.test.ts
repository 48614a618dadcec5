import { loadFixture, setBalance, setCode, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { Wallet, type Signer } from "ethers";
import { STATE_CHANNELS } from "../../../../protocol/abi/stateChannels";
import { CHANNEL_BNB, initialState, type ChannelState } from "../../../../protocol/game/channel";
import { withGasMargin } from "../../../../protocol/gasMargin";
import { ChannelContract } from "../../../../sdk/channel/disputes/channelContract";
import { DEPOSIT, deployChannels, fund, newChannel } from "../../../support/contracts/stateChannels";
import { GAS_BURNING_CODE, frontRun } from "../../../support/frontRun";
import { GAS_ESTIMATE, browserProvider, gasLimitOf } from "../../chainSupport";

const MAX_PARTICIPANTS = 16;
const CONCLUDE = STATE_CHANNELS.getFunction("conclude").selector;

/** Returns a channel of the largest size, whose dispute can be concluded. Its last participant is the honest one. */
async function disputedChannel(currency: "BNB" | "token") {
  const fixture = await loadFixture(deployChannels);
  const token = currency === "BNB" ? CHANNEL_BNB : await fixture.token.getAddress();
  const channel = await newChannel(fixture, { token }, MAX_PARTICIPANTS);
  await fund(fixture, channel);
  const provider = browserProvider();
  const contract = new ChannelContract(channel, fixture.venue, provider);
  const honest = await provider.getSigner(MAX_PARTICIPANTS - 1);
  const state = initialState(channel, fixture.venue);
  await contract.challenge(honest, { state, signatures: [] });
  await time.increase(channel.challengeSeconds + 1n);
  return { channel, venue: fixture.venue, provider, contract, honest, state };
}

const PAYING_CALLS: Record<
  string,
  (contract: ChannelContract, signer: Signer, state: ChannelState) => Promise<unknown>
> = {
  close: (contract, signer, { version, balances }) => contract.close(signer, { version, balances, signatures: [] }),
  play: (contract, signer, state) => contract.play(signer, state, 0, "0x"),
  expire: (contract, signer, state) => contract.expire(signer, state),
};

describe("ChannelContract", () => {
  it("pays the last participant if the others start to burn gas after the estimate", async () => {
    const { channel, venue, provider, contract, honest, state } = await disputedChannel("BNB");
    const hostile = channel.participants.slice(0, -1);
    await frontRun(
      CONCLUDE,
      () => Promise.all(hostile.map(({ account }) => setCode(account, GAS_BURNING_CODE))),
      () => contract.conclude(honest, state),
    );
    expect(await provider.getBalance(venue.channels)).to.equal(DEPOSIT * BigInt(hostile.length));
    expect(await contract.owed(honest.address)).to.equal(0n);
  });

  it("records every payout as owed if the token starts to burn gas after the estimate", async () => {
    const { channel, contract, honest, state } = await disputedChannel("token");
    await frontRun(
      CONCLUDE,
      () => setCode(channel.token, GAS_BURNING_CODE),
      () => contract.conclude(honest, state),
    );
    expect(await contract.owed(honest.address)).to.equal(DEPOSIT);
  });

  for (const [method, send] of Object.entries(PAYING_CALLS)) {
    it(`leaves gas for each participant in a call of ${method}`, async () => {
      const { contract, state } = await disputedChannel("BNB");
      const gasLimit = await gasLimitOf((signer) => send(contract, signer, state));
      expect(gasLimit).to.equal(withGasMargin(GAS_ESTIMATE, MAX_PARTICIPANTS));
    });
  }

  it("pays out with a smaller gas margin if the sender cannot afford the whole margin", async () => {
    const { venue, provider, contract, state } = await disputedChannel("BNB");
    const sender = Wallet.createRandom(provider);
    const { maxFeePerGas } = await provider.getFeeData();
    await setBalance(sender.address, 1_000_000n * maxFeePerGas!);
    await contract.conclude(sender, state);
    expect(await provider.getBalance(venue.channels)).to.equal(0n);
  });
});
