import type { Signer } from "ethers";
import { ethers } from "hardhat";
import {
  IGame__factory,
  LiarsDice__factory,
  LiveGameMock__factory,
  RockPaperScissors__factory,
  TicTacToe__factory,
  type IGame,
} from "../../../typechain-types";

const FACTORIES = {
  TicTacToe: TicTacToe__factory,
  RockPaperScissors: RockPaperScissors__factory,
  LiarsDice: LiarsDice__factory,
  LiveGameMock: LiveGameMock__factory,
};

/**
 * Deploys a game from the normal build, even in a coverage run. Use it for rules that are registered or run
 * outside the chain. Coverage counters make calls, so instrumented rules are not pure.
 * @param signer Deploys the game on its own chain. The default is the first account of the in-process chain.
 */
export async function deployPureRules(name: keyof typeof FACTORIES, signer?: Signer): Promise<IGame> {
  const deployer = signer ?? (await ethers.provider.getSigner(0));
  const rules = await new FACTORIES[name](deployer).deploy();
  return IGame__factory.connect(await rules.getAddress(), deployer);
}
