import { task } from "hardhat/config";
import type { PublishedSource, SourceSubject } from "../../deploy/publish/publishSources";
import { compiledRules, openGames } from "../game/openGames";
import { parseNumber } from "../parseValues";
import { publish, withPublishParams, type PublishArgs } from "./publish";
import { withExplainedErrors, openSession, type Session } from "../session";
import { compileProject } from "../artifacts";

interface VerifyGameArgs extends PublishArgs {
  readonly game: string;
  readonly contract: string;
}

withPublishParams(
  task("verify:game", "Publishes the source code of a game's rules contract, for the copy that the game registry uses"),
)
  .addParam("game", "ID of the game")
  .addParam("contract", "Name of the game's rules contract in this build")
  .setAction(async (args: VerifyGameArgs, hre): Promise<readonly PublishedSource[]> => {
    await compileProject(hre, args, `--contract ${args.contract}`);
    const session = await openSession(hre, { ...args, noCompile: true });
    return publish(session, args, async () => [await rulesSubject(session, args)]);
  });

export async function rulesSubject(
  session: Session,
  { game, contract }: Pick<VerifyGameArgs, "game" | "contract">,
): Promise<SourceSubject> {
  const gameId = parseNumber("game", game);
  const { registry } = await openGames(session);
  const { rules } = await withExplainedErrors(session, () => registry.gameOf(gameId));
  const { sourceName, contractName } = await compiledRules(session.hre, contract);
  return { name: contractName, contract: `${sourceName}:${contractName}`, address: rules, args: [] };
}
