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

withPublishParams(task("verify:token", "Publishes the source code of the tokens that one transaction created"))
  .addParam("transaction", "Hash of the transaction in which the factory created the tokens")
  .setAction(async (args: VerifyTokenArgs, hre): Promise<readonly PublishedSource[]> => {
    const { transaction } = args;
    if (!isHexString(transaction, 32)) {
      throw new TaskError(
        `Invalid --transaction ${transaction}. Expected a transaction hash: 32 bytes of 0x-prefixed hex.`,
      );
    }
    const session = await openBuildSession(hre, args);
    const { provider } = session;
    return publish(session, args, async () => {
      const { qscFactory } = await openDeployment(session);
      const created = await tokenCreationsIn(qscFactory, provider, transaction);
      if (created.length === 0) {
        throw new TaskError(`The factory created no token in transaction ${transaction}. Check --transaction.`);
      }
      return Promise.all(created.map((creation) => tokenSubject(qscFactory, provider, creation)));
    });
  });
