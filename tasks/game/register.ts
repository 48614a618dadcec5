import { ZeroHash, getBytes } from "ethers";
import { task } from "hardhat/config";
import { GAME_REGISTRY } from "../../protocol/abi/gameRegistry";
import { create2Address, create2Call } from "../../deploy/transactions/create2";
import { compileProject } from "../artifacts";
import { TaskError } from "../taskError";
import { openSession, type Session } from "../session";
import { parseAccount, parseBps } from "../parseValues";
import { withCommonParams, type BuildArgs } from "../taskParams";
import { submit, submitFirst, eventIn } from "../transactions/submit";
import { compiledRules, openGames } from "./openGames";
import { requireAdmitted } from "./purity";
import { parseCallGas, requireEnoughGas } from "./callGas";

interface RegisterArgs extends BuildArgs {
  readonly rules?: string;
  readonly contract?: string;
  readonly rake: string;
  readonly callGas: string;
  readonly uri: string;
  readonly expect?: string;
}

export interface RegisteredGame {
  readonly gameId: bigint;
  /** Address of the registry's copy of the rules contract. All sessions of the game run against this copy. */
  readonly rules: string;
}

withCommonParams(task("game:register", "Registers a game, with the sender as its developer"))
  .addParam(
    "callGas",
    "Gas limit for each call to the rules, from 10000 to 1000000. It cannot be changed. game:check " +
      "suggests a value",
  )
  .addOptionalParam("rules", "Address of a rules contract that is already deployed")
  .addOptionalParam("contract", "Name of a compiled rules contract to deploy and register")
  .addOptionalParam(
    "rake",
    "Percentage of each pot that goes to the game as revenue, at most 10. It cannot be changed",
    "0",
  )
  .addOptionalParam("uri", "URI of the game's metadata", "")
  .addOptionalParam(
    "expect",
    "Fail unless the game gets this ID. Use it if the rules contain item IDs, which depend on the game ID " +
      "(default: the next ID)",
  )
  .addFlag("noCompile", "Skip compilation and use the existing build artifacts")
  .setAction(async (args: RegisterArgs, hre): Promise<RegisteredGame> => {
    if ((args.rules === undefined) === (args.contract === undefined)) {
      throw new TaskError("Specify the game's rules with either --rules or --contract.");
    }
    if (args.contract !== undefined) await compileProject(hre, args, `--contract ${args.contract}`);
    const session = await openSession(hre, args);
    const { registry } = await openGames(session);
    const rakeBps = parseBps("rake", args.rake, await registry.MAX_RAKE_BPS());
    const callGas = parseCallGas(args.callGas);
    const next = (await registry.gameCount()) + 1n;
    if (args.expect !== undefined && args.expect !== String(next)) {
      throw new TaskError(
        `--expect is ${args.expect}, but the next game gets the number ${next}. The game was not registered.`,
      );
    }
    const rules = await rulesOf(session, args, callGas);
    const what = `Register the game at ${rules}, with a rake of ${args.rake} % and ${callGas} gas per call`;
    const data = registry.interface.encodeFunctionData("registerGame", [rules, rakeBps, callGas, args.uri, next]);
    const to = await registry.getAddress();
    const receipt = await submit(session, what, { to, data });
    const event = eventIn(receipt, registry, GAME_REGISTRY, "GameRegistered");
    const gameId = event.gameId as bigint;
    const copy = event.rules as string;
    session.say(`  game ${gameId}, rules contract ${copy}`);
    return { gameId, rules: copy };
  });

/**
 * Returns the address of the rules contract. With `--contract`, it first deploys the rules if they are not on chain
 * yet. The deployment uses the CREATE2 proxy, so repeating the task never creates a second contract.
 */
async function rulesOf(session: Session, args: RegisterArgs, callGas: number): Promise<string> {
  if (args.rules !== undefined) {
    const deployed = parseAccount("rules", args.rules);
    await requireEnoughGas(await session.provider.getCode(deployed), callGas);
    return deployed;
  }
  const { contractName, bytecode, deployedBytecode } = await compiledRules(session.hre, args.contract ?? "");
  requireAdmitted(contractName, getBytes(deployedBytecode));
  await requireEnoughGas(deployedBytecode, callGas);
  const address = create2Address(ZeroHash, bytecode);
  if ((await session.provider.getCode(address)) === "0x") {
    const call = { ...create2Call(ZeroHash, bytecode), isRepeatable: true };
    await submitFirst(session, `Deploy ${contractName} to ${address}`, call);
  }
  return address;
}
