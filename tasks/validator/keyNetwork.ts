import { dirname } from "node:path";
import { describeHomeNetwork, homeNetworkOf, isOtherNetwork } from "../../relayer/app/homeNetwork/homeNetwork";
import { marksOf } from "../../relayer/app/homeNetwork/networkMarks";
import { programCommand } from "../../runtime/hints";
import { loadDeploymentFile } from "../openDeployment";
import type { Session } from "../session";
import { TaskError } from "../taskError";

/**
 * Throws if the signing key in `--keystore` is marked for another network. The relayer would refuse that key, and its
 * signatures there could get the validator slashed.
 */
export async function requireKeyOfNetwork(session: Session, signer: string, keystore?: string): Promise<void> {
  if (keystore === undefined) return;
  const { contracts } = await loadDeploymentFile(session);
  const network = homeNetworkOf(session.chainId, contracts.Gateway?.address as string);
  const other = marksOf(dirname(keystore), signer).find((mark) => isOtherNetwork(mark, network));
  if (other === undefined) return;
  throw new TaskError(
    `--keystore ${keystore}: this key serves ${describeHomeNetwork(other)}, as ${other.source} shows. Create a key ` +
      `for this network by running \`${programCommand("relayer", "init")}\` with --config in a new folder.`,
  );
}
