import { time } from "@nomicfoundation/hardhat-network-helpers";
import { CHANNEL_BNB } from "../../../protocol/game/channel";
import {
  Bout,
  MODE,
  deployChannels,
  deposit,
  newChannel,
  puppet,
  struct,
  type ChannelFixture,
} from "../../../test/support/contracts/stateChannels";
import { deployCOS } from "../../../test/support/contracts/token";
import { gasOf, type GasReport } from "../receipts";

interface Costs {
  readonly openFund: number;
  readonly close: number;
  readonly challenge: number;
  readonly respond: number;
  readonly play: number;
}

async function costs(fixture: ChannelFixture, token: string, players: number): Promise<Costs> {
  const open = async (): Promise<{ readonly bout: Bout; readonly gas: number }> => {
    const bout = new Bout(fixture, await newChannel(fixture, { token }, players));
    let gas = 0;
    for (const index of bout.channel.participants.keys()) gas += await gasOf(deposit(fixture, bout.channel, index));
    return { bout, gas };
  };
  const { bout: closed, gas: openFund } = await open();
  const balances = closed.initial.balances.map((balance, index) => balance + (index % 2 === 0 ? 100n : -100n));
  const close = await gasOf(closed.close(balances));

  const { bout: disputed } = await open();
  const state = disputed.state();
  const challenge = await gasOf(disputed.challenge(state));
  const newer = { ...state, version: 2n };
  const respond = await gasOf(disputed.respond(newer));
  await time.setNextBlockTimestamp((await disputed.status()).deadline + 1n);
  const shares = balances.map((_, index) => (index === 0 ? 10_000 : 0));
  // The move ends the round, so the channel is paid out.
  const play = await gasOf(disputed.as(0).play(disputed.struct, struct(newer), 0, puppet(0, MODE.over, shares)));
  return { openFund, close, challenge, respond, play };
}

/**
 * Measures the transaction gas of a state channel with two and with four players: opening it with all deposits, closing
 * it cooperatively, and disputing it.
 */
export async function channelGas(): Promise<GasReport> {
  const fixture = await deployChannels();
  const owner = fixture.accounts[0]!;
  const cos = await deployCOS(await owner.getAddress());
  for (const account of fixture.accounts) {
    await cos.transfer(account, 1_000_000n);
    await cos.connect(account).approve(fixture.channels, 1_000_000n);
  }
  const two = await costs(fixture, CHANNEL_BNB, 2);
  const four = await costs(fixture, CHANNEL_BNB, 4);
  const twoInCos = await costs(fixture, await cos.getAddress(), 2);
  return {
    channelOpenFund2: two.openFund,
    channelClose: two.close,
    channelChallenge: two.challenge,
    channelRespond: two.respond,
    channelPlay: two.play,
    channelOpenFund2Cos: twoInCos.openFund,
    channelCloseCos: twoInCos.close,
    channelChallengeCos: twoInCos.challenge,
    channelOpenFund4: four.openFund,
    channelClose4: four.close,
    channelChallenge4: four.challenge,
  };
}
