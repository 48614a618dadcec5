import { setCode, time } from "@nomicfoundation/hardhat-network-helpers";
import { expect } from "chai";
import { STATE_CHANNELS } from "../../../../protocol/abi/stateChannels";
import { initialState } from "../../../../protocol/game/channel";
import { ChannelContract } from "../../../../sdk/channel/disputes/channelContract";
import { DEPOSIT } from "../../../support/contracts/stateChannels";
import { GAS_BURNING_CODE, frontRun } from "../../../support/frontRun";
import { channelOnChain } from "./channelOnChain";

describe("ChannelContract", () => {
  for (const players of [2, 16]) {
    it(`pays the last of ${players} participants if the others start to burn gas after the estimate`, async () => {
      const { channel: terms, venue, provider } = await channelOnChain();
      const accounts = (await provider.listAccounts()).slice(0, players);
      const participants = accounts.map(({ address }) => ({ account: address, signer: address, deposit: DEPOSIT }));
      const channel = { ...terms, participants };
      const contract = new ChannelContract(channel, venue, provider);
      for (const [participant, account] of accounts.entries()) await contract.deposit(account, participant);
      const honest = accounts.at(-1)!;
      const hostile = accounts.slice(0, -1);
      const state = initialState(channel, venue);
      await contract.challenge(honest, { state, signatures: [] });
      await time.increase(channel.challengeSeconds + 1n);

      await frontRun(
        STATE_CHANNELS.getFunction("conclude").selector,
        () => Promise.all(hostile.map(({ address }) => setCode(address, GAS_BURNING_CODE))),
        () => contract.conclude(honest, state),
      );
      expect(await provider.getBalance(venue.channels)).to.equal(DEPOSIT * BigInt(hostile.length));
      expect(await contract.owed(honest.address)).to.equal(0n);
    });
  }
});
