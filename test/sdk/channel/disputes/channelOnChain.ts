import { loadFixture } from "@nomicfoundation/hardhat-network-helpers";
import { ethers } from "hardhat";
import { ChannelContract } from "../../../../sdk/channel/disputes/channelContract";
import { RuleBook } from "../../../../sdk/rules/ruleBook";
import { DEPOSIT, deployChannels } from "../../../support/contracts/stateChannels";
import { browserProvider } from "../../chainSupport";
import { channelOf, keyOf } from "../../../support/games/channelPlayers";

/** Number of the game, registered after the fixture's own. */
const TIC_TAC_TOE = 2n;

async function deployed() {
  const { registry, channels } = await deployChannels();
  await registry.registerGame(await ethers.deployContract("TicTacToe"), 0, 1_000_000, "ipfs://tic-tac-toe", 0);
  return { channels: await channels.getAddress(), code: (await registry.gameOf(TIC_TAC_TOE)).rules };
}

/** Returns a channel of tic-tac-toe before its deposits. Its challenge time is an hour. */
export async function channelOnChain() {
  const { channels, code } = await loadFixture(deployed);
  const provider = browserProvider();
  const venue = { chainId: (await provider.getNetwork()).chainId, channels };
  const accounts = [await provider.getSigner(0), await provider.getSigner(1)] as const;
  const participants = accounts.map(({ address }, me) => ({
    account: address,
    signer: keyOf(me).address,
    deposit: DEPOSIT,
  }));
  const channel = { ...channelOf(2), gameId: TIC_TAC_TOE, rules: code, participants };
  const rules = await new RuleBook(provider).rulesAt(code, channel.callGas);
  return { channel, venue, provider, accounts, rules, contract: new ChannelContract(channel, venue, provider) };
}
