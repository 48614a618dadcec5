import { task } from "hardhat/config";
import { tokenCreations, tokenSubject } from "../../deploy/publish/createdTokens";
import { subjectsOf, type PublishedSource } from "../../deploy/publish/publishSources";
import { publish, withPublishParams, type PublishArgs } from "./publish";
import { openBuildSession } from "../session";
import { openDeployment } from "../openDeployment";

withPublishParams(
  task(
    "verify:all",
    "Publishes the source code of all deployed contracts and factory tokens on the block explorer. It is safe to " +
      "run again",
  ),
).setAction(async (args: PublishArgs, hre): Promise<readonly PublishedSource[]> => {
  const session = await openBuildSession(hre, args);
  const { provider, say } = session;
  return publish(session, args, async () => {
    const { deploymentFile, qscFactory } = await openDeployment(session);
    const search = tokenCreations(qscFactory, deploymentFile, provider, session.history);
    const { created, missing } = await session.waitFor("the search for tokens in the logs", search);
    if (missing > 0) {
      say(
        `Tokens were skipped (${missing}) because the RPC endpoint does not serve the factory's logs. Run ` +
          "verify:token with each token's creation transaction.",
      );
    }
    const tokens = created.map((creation) => tokenSubject(qscFactory, provider, creation));
    return [...subjectsOf(deploymentFile), ...(await Promise.all(tokens))];
  });
});
