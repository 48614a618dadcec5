import { loadFixture, setBalance, setCode } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { ZeroAddress, toBeHex } from "ethers";
import { CHANNEL_BNB, type Channel } from "../../../../protocol/game/channel";
import { mined } from "../../../../sdk/chain/mined";
import type {
  ChannelLibrariesMock,
  ChannelPartyMock,
  PuppetGameMock,
  NoReturnTokenMock,
} from "../../../../typechain-types";
import { expectPaymentGas } from "../../../support/contracts/paymentGas";
import {
  Bout,
  DEPOSIT,
  MODE,
  NEWEST,
  PHASE,
  deployChannels,
  deployContract,
  deposit,
  given,
  newChannel,
  puppet,
  struct,
  type ChannelFixture,
} from "../../../support/contracts/stateChannels";

/** Behaviours of `ChannelPartyMock`. */
const TAKES = { accept: 0, reject: 1, burnGas: 2, returnBomb: 3 } as const;

/** A channel whose first participant is a contract. */
async function withContract(fixture: ChannelFixture, changes: Partial<Channel> = {}): Promise<Bout> {
  const { party, channels } = fixture;
  const usual = await newChannel(fixture, changes);
  const [first, second] = usual.participants;
  const account = await party.getAddress();
  const channel = { ...usual, participants: [{ ...first!, account }, second!] };
  const call = channels.interface.encodeFunctionData("deposit", [given(channel), 0]);
  await party.execute(channels, channel.token === CHANNEL_BNB ? DEPOSIT : 0n, call);
  await deposit(fixture, channel, 1);
  return new Bout(fixture, channel);
}

describe("StateChannels: payouts", () => {
  for (const [title, behaviour] of [
    ["rejects BNB", TAKES.reject],
    ["burns all gas", TAKES.burnGas],
    ["returns oversized data", TAKES.returnBomb],
  ] as const) {
    it(`holds a payout for later withdrawal if its recipient ${title}, and still pays the other participants`, async () => {
      const fixture = await loadFixture(deployChannels);
      const { channels, party, accounts } = fixture;
      const bout = await withContract(fixture);
      await party.setBehaviour(behaviour);
      const closed = bout.close([DEPOSIT + 1n, DEPOSIT - 1n]);
      await expect(closed)
        .to.emit(channels, "PayoutDeferred")
        .withArgs(party, CHANNEL_BNB, DEPOSIT + 1n);
      await expect(closed).to.changeEtherBalances([party, accounts[1]!, channels], [0n, DEPOSIT - 1n, 1n - DEPOSIT]);
      expect((await mined(closed)).gasUsed).to.be.lessThan(250_000n);
      expect(await channels.owed(party, CHANNEL_BNB)).to.equal(DEPOSIT + 1n);

      const withdraw = channels.interface.encodeFunctionData("withdraw", [
        CHANNEL_BNB,
        await fixture.outsider.getAddress(),
      ]);
      const withdrawn = party.execute(channels, 0, withdraw);
      await expect(withdrawn).to.changeEtherBalances([fixture.outsider, channels], [DEPOSIT + 1n, -DEPOSIT - 1n]);
      await expect(withdrawn)
        .to.emit(channels, "PayoutWithdrawn")
        .withArgs(party, CHANNEL_BNB, fixture.outsider, DEPOSIT + 1n);
      expect(await channels.owed(party, CHANNEL_BNB)).to.equal(0);
    });
  }

  it("pays a contract that accepts BNB immediately, with enough gas to emit an event", async () => {
    const fixture = await loadFixture(deployChannels);
    const bout = await withContract(fixture);
    await expect(bout.close([DEPOSIT, DEPOSIT])).to.changeEtherBalance(fixture.party, DEPOSIT);
  });

  it("holds a withdrawn deposit for later withdrawal if its recipient rejects BNB", async () => {
    const fixture = await loadFixture(deployChannels);
    const { channels, party } = fixture;
    const usual = await newChannel(fixture);
    const channel = {
      ...usual,
      participants: [{ ...usual.participants[0]!, account: await party.getAddress() }, usual.participants[1]!],
    };
    await party.execute(channels, DEPOSIT, channels.interface.encodeFunctionData("deposit", [given(channel), 0]));
    await party.setBehaviour(TAKES.reject);
    const call = channels.interface.encodeFunctionData("withdrawDeposit", [given(channel), 0]);
    await expect(party.execute(channels, 0, call))
      .to.emit(channels, "PayoutDeferred")
      .withArgs(party, CHANNEL_BNB, DEPOSIT);
  });

  it("blocks a BNB recipient from reentering withdraw during a payout", async () => {
    const fixture = await loadFixture(deployChannels);
    const { channels, party } = fixture;
    const bout = await withContract(fixture);
    const balances = [DEPOSIT, DEPOSIT];
    await party.setReentry(
      channels,
      channels.interface.encodeFunctionData("withdraw", [CHANNEL_BNB, await party.getAddress()]),
    );
    const closed = bout.close(balances);
    await expect(closed).to.changeEtherBalance(channels, -2n * DEPOSIT);
    await expect(closed)
      .to.emit(party, "Reentered")
      .withArgs(false, channels.interface.getError("ReentrancyGuardReentrantCall")!.selector);
  });

  it("blocks a token from reentering close during a payout", async () => {
    const fixture = await loadFixture(deployChannels);
    const { channels, token } = fixture;
    const bout = await Bout.funded(fixture, { token: await token.getAddress() });
    const balances = [DEPOSIT, DEPOSIT];
    const again = channels.interface.encodeFunctionData("close", [
      bout.struct,
      NEWEST,
      balances,
      bout.signedClose(balances),
    ]);
    await token.setReaction(channels, again);
    await expect(bout.close(balances)).to.changeTokenBalance(token, channels, -2n * DEPOSIT);
    expect(await token.reacted()).to.equal(false);
    expect(await token.returnData()).to.equal(channels.interface.getError("ReentrancyGuardReentrantCall")!.selector);
  });

  it("blocks a token from reentering the withdrawal and dispute functions during a payout", async () => {
    const fixture = await loadFixture(deployChannels);
    const { channels, token, accounts } = fixture;
    const bout = await Bout.funded(fixture, { token: await token.getAddress() });
    const state = bout.state();
    const calls = [
      channels.interface.encodeFunctionData("withdrawDeposit", [bout.struct, 0]),
      channels.interface.encodeFunctionData("challenge", [bout.struct, struct(state), bout.signed(state)]),
      channels.interface.encodeFunctionData("respond", [bout.struct, struct(state), bout.signed(state)]),
      channels.interface.encodeFunctionData("play", [bout.struct, struct(state), 0, state.gameState]),
      channels.interface.encodeFunctionData("expire", [bout.struct, struct(state)]),
      channels.interface.encodeFunctionData("conclude", [bout.struct, struct(state)]),
      channels.interface.encodeFunctionData("withdraw", [CHANNEL_BNB, await accounts[0]!.getAddress()]),
    ];
    for (const call of calls) {
      await token.setReaction(channels, call);
      await (await Bout.funded(fixture, { token: await token.getAddress() })).close([DEPOSIT, DEPOSIT]);
      expect(await token.reacted(), call.slice(0, 10)).to.equal(false);
      expect(await token.returnData(), call.slice(0, 10)).to.equal(
        channels.interface.getError("ReentrancyGuardReentrantCall")!.selector,
      );
    }
    expect(await bout.phase()).to.equal(PHASE.open);
  });

  it("holds payouts while the token's transfer returns false, and allows their withdrawal once it works again", async () => {
    const fixture = await loadFixture(deployChannels);
    const { channels, token, accounts } = fixture;
    const bout = await Bout.funded(fixture, { token: await token.getAddress() });
    await token.setReturnsFalse(true);
    await bout.close([DEPOSIT - 5n, DEPOSIT + 5n]);
    expect(await channels.owed(accounts[1]!, token)).to.equal(DEPOSIT + 5n);
    await expect(channels.connect(accounts[1]!).withdraw(token, accounts[1]!))
      .to.be.revertedWithCustomError(channels, "SafeERC20FailedOperation")
      .withArgs(token);
    await token.setReturnsFalse(false);
    await expect(channels.connect(accounts[1]!).withdraw(token, accounts[2]!)).to.changeTokenBalances(
      token,
      [channels, accounts[2]!],
      [-DEPOSIT - 5n, DEPOSIT + 5n],
    );
    expect(await channels.owed(accounts[0]!, token)).to.equal(DEPOSIT - 5n);
  });

  it("closes the channel and holds the payout for later withdrawal if the token burns all gas", async () => {
    const fixture = await loadFixture(deployChannels);
    const { channels, token, accounts } = fixture;
    const bout = await Bout.funded(fixture, { token: await token.getAddress() });
    const burner = await deployContract<PuppetGameMock>("PuppetGameMock");
    await token.setReaction(
      burner,
      burner.interface.encodeFunctionData("outcome", [puppet(0, MODE.outcomeBurnsGas, [])]),
    );
    await bout.close([DEPOSIT, DEPOSIT]);
    expect(await bout.phase()).to.equal(PHASE.closed);
    expect(await channels.owed(accounts[0]!, token)).to.equal(DEPOSIT);
  });

  it("reverts a close with NotEnoughGasToPay if it has too little gas, so that a caller cannot make a payout fail on purpose", async () => {
    const fixture = await loadFixture(deployChannels);
    const { channels } = fixture;
    const bout = await Bout.funded(fixture);
    const balances = [DEPOSIT, DEPOSIT];
    const signatures = bout.signedClose(balances);
    await expect(
      channels.close(bout.struct, NEWEST, balances, signatures, { gasLimit: 125_000 }),
    ).to.be.revertedWithCustomError(channels, "NotEnoughGasToPay");
  });

  it("reverts withdraw with ZeroReceiver for the zero address, and with NothingOwed if no payout is held", async () => {
    const { channels, accounts } = await loadFixture(deployChannels);
    await expect(channels.withdraw(CHANNEL_BNB, ZeroAddress)).to.be.revertedWithCustomError(channels, "ZeroReceiver");
    await expect(channels.withdraw(CHANNEL_BNB, accounts[0]!))
      .to.be.revertedWithCustomError(channels, "NothingOwed")
      .withArgs(CHANNEL_BNB);
  });

  it("does not hold a payout of zero for later withdrawal, even if its recipient rejects BNB", async () => {
    const fixture = await loadFixture(deployChannels);
    const bout = await withContract(fixture);
    await fixture.party.setBehaviour(TAKES.reject);
    await expect(bout.close([0n, 2n * DEPOSIT])).to.not.emit(fixture.channels, "PayoutDeferred");
  });

  it("adds up an account's deferred payouts from several channels", async () => {
    const fixture = await loadFixture(deployChannels);
    const { channels, party } = fixture;
    const one = await withContract(fixture);
    const two = await withContract(fixture);
    await party.setBehaviour(TAKES.reject);
    await one.close([DEPOSIT, DEPOSIT]);
    await two.close([1n, 2n * DEPOSIT - 1n]);
    expect(await channels.owed(party, CHANNEL_BNB)).to.equal(DEPOSIT + 1n);
  });
});

describe("BoundedPayment (gas-limited BNB and token transfers)", () => {
  const TRUE = toBeHex(1, 32);

  for (const [title, returnData, reverts, paid] of [
    ["true", TRUE, false, true],
    ["nothing", "0x", false, true],
    ["false", toBeHex(0, 32), false, false],
    ["a word that is neither 0 nor 1", toBeHex(2, 32), false, false],
    ["a single byte", "0x01", false, false],
    ["true followed by extra data", `${TRUE}${"00".repeat(32)}`, false, true],
    ["revert data that encodes true", TRUE, true, false],
    ["empty revert data", "0x", true, false],
  ] as const) {
    it(`agrees with OpenZeppelin's SafeERC20 on whether a transfer succeeded if the token returns ${title}`, async () => {
      const token = await deployContract<NoReturnTokenMock>("NoReturnTokenMock");
      const mock = await deployContract<ChannelLibrariesMock>("ChannelLibrariesMock");
      await token.setReturnData(returnData, reverts);
      await mock.push(token, mock, 1);
      expect(await mock.pushed()).to.equal(paid);
      await mock.pushPlain(token, mock, 1);
      // OpenZeppelin reads one word of any returned data; after a short one the rest is the caller's memory.
      if (title !== "a single byte") expect(await mock.pushed()).to.equal(paid);
    });
  }

  it("reports a failed payment if the token address has no code", async () => {
    const mock = await deployContract<ChannelLibrariesMock>("ChannelLibrariesMock");
    const nothing = "0x00000000000000000000000000000000000f00d5";
    await mock.push(nothing, mock, 1);
    expect(await mock.pushed()).to.equal(false);
    const oneByte = "0x00000000000000000000000000000000000f00d7";
    await setCode(oneByte, "0x00");
    await mock.push(oneByte, mock, 1);
    expect(await mock.pushed()).to.equal(true);
  });

  it("requires the caller to have enough gas to give a BNB recipient 30,000 gas and a token contract 400,000 gas", async () => {
    const mock = await deployContract<ChannelLibrariesMock>("ChannelLibrariesMock");
    await expectPaymentGas(mock, 30_000n, (options) => mock.push.staticCall(CHANNEL_BNB, mock, 1, options));
    await expectPaymentGas(mock, 400_000n, (options) => mock.push.staticCall(mock, mock, 1, options));
  });

  it("pays BNB to a new account, and reports a failed payment if the sender's balance is too low", async () => {
    const mock = await deployContract<ChannelLibrariesMock>("ChannelLibrariesMock");
    await setBalance(await mock.getAddress(), 10n);
    const fresh = "0x00000000000000000000000000000000000f00d6";
    await expect(mock.push(CHANNEL_BNB, fresh, 10)).to.changeEtherBalance(fresh, 10n);
    expect(await mock.pushed()).to.equal(true);
    await mock.push(CHANNEL_BNB, fresh, 1);
    expect(await mock.pushed()).to.equal(false);
  });

  it("reports a failed payment instead of reverting if a BNB recipient tries to return oversized data", async () => {
    const mock = await deployContract<ChannelLibrariesMock>("ChannelLibrariesMock");
    const party = await deployContract<ChannelPartyMock>("ChannelPartyMock");
    await party.setBehaviour(TAKES.returnBomb);
    await setBalance(await mock.getAddress(), 10n);
    await mock.push(CHANNEL_BNB, party, 10);
    expect(await mock.pushed()).to.equal(false);
  });
});
