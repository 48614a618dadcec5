import { isHexString } from "ethers";
import { task } from "hardhat/config";
import { tokenCreationsIn, tokenSubject } from "../../deploy/publish/createdTokens";
import type { PublishedSource } from "../../deploy/publish/publishSources";
import { publish, withPublishParams, type PublishArgs } from "./publish";
import { TaskError } from "../taskError";
import { openBuildSession } from "../session";
import { openDeployment } from "../openDeployment";

interface VerifyTokenArgs extends PublishArgs {
  readonly transaction: string;
}

withPublishParams(task("verify:token", "Publishes the source of the tokens that one transaction created"))
  .addParam("transaction", "Transaction in which the factory created them")
  .setAction(async (args: VerifyTokenArgs, hre): Promise<readonly PublishedSource[]> => {
    const { transaction } = args;
    if (!isHexString(transaction, 32))
      throw new TaskError(`--transaction ${transaction}: not the hash of a transaction`);
    const session = await openBuildSession(hre, args);
    const { provider } = session;
    return publish(session, args, async () => {
      const { qscFactory } = await openDeployment(session);
      const created = await tokenCreationsIn(qscFactory, provider, transaction);
      if (created.length === 0) throw new TaskError(`--transaction ${transaction}: the factory created no token in it`);
      return Promise.all(created.map((creation) => tokenSubject(qscFactory, provider, creation)));
    });
  });
