import { strict as assert } from "node:assert";
import { ZeroAddress } from "ethers";
import type { Deployment } from "../../deploy/deployment";
import { mined } from "../../sdk/chain/mined";
import type { OperatorMock } from "../../typechain-types";
import { create, formatGas, say, type GethChain } from "./gethChain";

/** The ID of tic-tac-toe, which a local deployment registers first. */
const GAME = 1n;
const WAGER = 1_000n;

/** Checks that a game can be played with its registered `callGas`, and that a deferred payout can be withdrawn. */
export async function checkGames(chain: GethChain, { games }: Deployment): Promise<void> {
  const { engine, channels, registry } = games ?? assert.fail("the deployment has no games");
  const first = chain.deployer;
  const second = chain.multisig;

  const terms = { setup: "0x", players: 2, token: ZeroAddress, stake: WAGER, moveSeconds: 600, lifeSeconds: 86_400 };
  await mined(engine.createGame(GAME, { ...terms, invited: [] }, { value: WAGER }));
  await mined(engine.connect(second).joinGame(1n, { value: WAGER }));
  for (const [turn, move] of ["0x00", "0x03", "0x01", "0x04", "0x02"].entries()) {
    await mined(engine.connect(turn % 2 === 0 ? first : second).playGame(1n, move));
  }
  assert((await engine.owed(first, ZeroAddress)) > WAGER);
  const prize = await mined(engine.withdraw(ZeroAddress, first));
  say(`prize of a game on layer 1: paid, ${formatGas(prize.gasUsed)} gas`);

  const wallet = await create<OperatorMock>(chain, "OperatorMock");
  const [rules, callGas] = await registry.rulesForNew(GAME);
  const participants = [`${wallet.target}`, second.address].map((account) => ({
    account,
    signer: account,
    deposit: WAGER,
  }));
  const channel = {
    gameId: GAME,
    rules,
    callGas,
    token: ZeroAddress,
    participants,
    challengeSeconds: 600,
    lifeSeconds: 86_400,
    nonce: 0n,
  };
  const { interface: abi } = channels;
  await mined(wallet.execute(channels, abi.encodeFunctionData("deposit", [channel, 0]), { value: WAGER }));
  await mined(wallet.setRejects(true));
  await mined(wallet.execute(channels, abi.encodeFunctionData("withdrawDeposit", [channel, 0])));
  assert.equal(await channels.owed(wallet, ZeroAddress), WAGER);
  await mined(wallet.setRejects(false));
  const { gasUsed } = await mined(
    wallet.execute(channels, abi.encodeFunctionData("withdraw", [ZeroAddress, wallet.target])),
  );
  assert.equal(await chain.provider.getBalance(wallet), WAGER);
  say(`deferred payout of a state channel: paid, ${formatGas(gasUsed)} gas`);
}
