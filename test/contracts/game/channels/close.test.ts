import { loadFixture, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { concat, toBeHex, type Wallet } from "ethers";
import { channelDomain, closeDigest, stateDigest } from "../../../../protocol/game/channel";
import { MAX_DEPOSITS } from "../../../../protocol/game/channelFault";
import { signDigest } from "../../../support/contracts/crosschain";
import {
  Bout,
  DEPOSIT,
  MODE,
  NEWEST,
  PHASE,
  deployChannels,
  deposit,
  newChannel,
  puppet,
} from "../../../support/contracts/stateChannels";

describe("StateChannels: cooperative close", () => {
  it("reverts with WrongChannelPhase if the channel is not fully funded, is canceled or is already closed", async () => {
    const fixture = await loadFixture(deployChannels);
    const bout = new Bout(fixture, await newChannel(fixture));
    const balances = [DEPOSIT, DEPOSIT];
    const rejected = async (phase: number): Promise<void> => {
      await expect(bout.close(balances))
        .to.be.revertedWithCustomError(fixture.channels, "WrongChannelPhase")
        .withArgs(bout.id, phase);
    };
    await rejected(PHASE.none);
    await deposit(fixture, bout.channel, 0);
    await rejected(PHASE.funding);
    await bout.as(0).withdrawDeposit(bout.struct, 0);
    await rejected(PHASE.cancelled);

    const closed = await Bout.funded(fixture);
    await closed.close(balances);
    await expect(closed.close(balances))
      .to.be.revertedWithCustomError(fixture.channels, "WrongChannelPhase")
      .withArgs(closed.id, PHASE.closed);
  });

  it("reverts with BalanceCount unless there is exactly one balance per participant", async () => {
    const fixture = await loadFixture(deployChannels);
    const bout = await Bout.funded(fixture);
    for (const balances of [[2n * DEPOSIT], [DEPOSIT, DEPOSIT, 0n]]) {
      await expect(bout.close(balances))
        .to.be.revertedWithCustomError(fixture.channels, "BalanceCount")
        .withArgs(balances.length, 2);
    }
  });

  it("reverts with BalancesNotDeposits if the balances do not sum to the deposits, even if the sum overflows", async () => {
    const fixture = await loadFixture(deployChannels);
    const bout = await Bout.funded(fixture);
    for (const balances of [
      [DEPOSIT, DEPOSIT + 1n],
      [DEPOSIT, DEPOSIT - 1n],
      [MAX_DEPOSITS, 0n],
    ]) {
      await expect(bout.close(balances))
        .to.be.revertedWithCustomError(fixture.channels, "BalancesNotDeposits")
        .withArgs(balances[0]! + balances[1]!, 2n * DEPOSIT);
    }
    const huge = (1n << 256n) - DEPOSIT;
    await expect(bout.close([huge, 3n * DEPOSIT]))
      .to.be.revertedWithCustomError(fixture.channels, "BalancesNotDeposits")
      .withArgs(huge, MAX_DEPOSITS);
  });

  it("reverts if a participant's signature is missing, truncated, duplicated, out of order or invalid [CHANNEL-3]", async () => {
    const fixture = await loadFixture(deployChannels);
    const bout = await Bout.funded(fixture);
    const balances = [DEPOSIT, DEPOSIT];
    const [one, two] = fixture.keys as [Wallet, Wallet];
    const digest = closeDigest(bout.id, NEWEST, balances, fixture.domain);
    const first = signDigest(one, digest);
    const second = signDigest(two, digest);
    const close = (signatures: string) => fixture.channels.close(bout.struct, NEWEST, balances, signatures);
    for (const [signatures, length] of [
      ["0x", 0],
      [first, 64],
      [concat([first, second.slice(0, -2)]), 127],
      [concat([first, second, second]), 192],
    ] as const) {
      await expect(close(signatures))
        .to.be.revertedWithCustomError(fixture.channels, "SignatureBytes")
        .withArgs(length, 128);
    }
    for (const [signatures, at, recovered] of [
      [concat([first, first]), 1, one.address],
      [concat([second, first]), 0, two.address],
      [concat([first, toBeHex(0, 64)]), 1, `0x${"00".repeat(20)}`],
    ] as const) {
      await expect(close(signatures))
        .to.be.revertedWithCustomError(fixture.channels, "NotSignedBy")
        .withArgs(at, fixture.keys[at]!.address, recovered);
    }
  });

  it("reverts with NotSignedBy if the signatures are for another channel, contract, chain, version or payout, or for a state update", async () => {
    const fixture = await loadFixture(deployChannels);
    const bout = await Bout.funded(fixture);
    const other = await Bout.funded(fixture);
    const balances = [DEPOSIT + 1n, DEPOSIT - 1n];
    const { venue, domain } = fixture;
    const elsewhere = channelDomain({ ...venue, channels: await fixture.registry.getAddress() });
    const otherChain = channelDomain({ ...venue, chainId: venue.chainId + 1n });
    for (const digest of [
      closeDigest(other.id, NEWEST, balances, domain),
      closeDigest(bout.id, NEWEST, balances, elsewhere),
      closeDigest(bout.id, NEWEST, balances, otherChain),
      closeDigest(bout.id, NEWEST, [DEPOSIT, DEPOSIT], domain),
      closeDigest(bout.id, NEWEST - 1n, balances, domain),
      stateDigest(bout.state({ balances }), domain),
    ]) {
      const signatures = concat(fixture.keys.slice(0, 2).map((key) => signDigest(key, digest)));
      await expect(fixture.channels.close(bout.struct, NEWEST, balances, signatures)).to.be.revertedWithCustomError(
        fixture.channels,
        "NotSignedBy",
      );
    }
  });

  it("pays out the balances that all participants signed, for any caller", async () => {
    const fixture = await loadFixture(deployChannels);
    const bout = await Bout.funded(fixture, {}, 3);
    const closed = bout.close([0n, 2n * DEPOSIT + 1n, DEPOSIT - 1n]);
    await expect(closed)
      .to.emit(fixture.channels, "ChannelClosed")
      .withArgs(bout.id, [0n, 2n * DEPOSIT + 1n, DEPOSIT - 1n]);
    await expect(closed).to.changeEtherBalances(
      [...fixture.accounts.slice(0, 3), fixture.channels],
      [0n, 2n * DEPOSIT + 1n, DEPOSIT - 1n, -3n * DEPOSIT],
    );
    expect(await bout.phase()).to.equal(PHASE.closed);
  });

  it("pays out a token channel with 16 participants", async () => {
    const fixture = await loadFixture(deployChannels);
    const bout = await Bout.funded(fixture, { token: await fixture.token.getAddress() }, 16);
    const balances = bout.channel.participants.map((_, index) => DEPOSIT + BigInt(index) - 7n);
    balances[15] = balances[15]! - 8n;
    await expect(bout.close(balances)).to.changeTokenBalances(
      fixture.token,
      [...fixture.accounts, fixture.channels],
      [...balances, -16n * DEPOSIT],
    );
  });

  it("reverts with CloseOutdated if the signed close is older than the disputed state, during or after the challenge period [CHANNEL-6]", async () => {
    const fixture = await loadFixture(deployChannels);
    const bout = await Bout.funded(fixture);
    const begun = bout.state({ version: 5n });
    const rejected = (version: bigint) =>
      expect(bout.close([DEPOSIT, DEPOSIT], version))
        .to.be.revertedWithCustomError(fixture.channels, "CloseOutdated")
        .withArgs(version, 5n);
    await bout.challenge(bout.initial);
    await bout.respond(begun);
    await rejected(4n);
    await time.setNextBlockTimestamp((await bout.status()).deadline + 1n);
    await bout.play(begun, 0, puppet(1, MODE.runs, [0, 0]));
    await rejected(0n);
    await rejected(4n);
    await bout.close([DEPOSIT, DEPOSIT], 5n);
    expect(await bout.phase()).to.equal(PHASE.closed);
  });

  it("ends a dispute with a cooperative close, during the challenge period or during on-chain play", async () => {
    const fixture = await loadFixture(deployChannels);
    const disputed = await Bout.funded(fixture);
    await disputed.challenge(disputed.state());
    await disputed.close([DEPOSIT, DEPOSIT]);
    expect(await disputed.phase()).to.equal(PHASE.closed);
    expect((await disputed.status()).stateHash).to.equal(`0x${"00".repeat(32)}`);

    const played = await Bout.funded(fixture);
    await played.dispute(played.state());
    await played.play(played.state(), 0, puppet(1, MODE.runs, [0, 0]));
    expect(await played.phase()).to.equal(PHASE.playing);
    await expect(played.close([0n, 2n * DEPOSIT])).to.changeEtherBalance(fixture.accounts[1]!, 2n * DEPOSIT);
  });
});
