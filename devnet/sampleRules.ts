import { ZeroHash } from "ethers";
import type { DeploymentFile } from "../deploy/deploymentFile/deploymentFile";
import { create2Address } from "../deploy/transactions/create2";
import { creationOf } from "../protocol/game/ownItems";
import { SAMPLE_RULES } from "../protocol/game/sampleRules";

/**
 * Returns the address of the tic-tac-toe rules on a local home chain. On a network with a site, the site deploys the
 * sample games, so the deployment file does not list them.
 */
export function ticTacToeRulesOf({ contracts }: DeploymentFile): string {
  return contracts.TicTacToe?.address ?? create2Address(ZeroHash, creationOf(SAMPLE_RULES.TicTacToe));
}
