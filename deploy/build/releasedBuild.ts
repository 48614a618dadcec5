import { hasFingerprint } from "../../protocol/releases/codeFingerprint";
import { SERVED_CODE } from "../../protocol/releases/servedCode";
import { installCommand } from "../../runtime/hints";
import { CONTRACT_NAMES, type ArtifactSource } from "../contracts";
import { DeploymentError } from "../deploymentError";

/** Throws unless a build has the released code, because relayers, sites and tasks refuse a deployment of any other. */
export async function requireReleasedBuild(artifacts: ArtifactSource): Promise<void> {
  const changed: string[] = [];
  for (const name of CONTRACT_NAMES) {
    const released = SERVED_CODE[name];
    const { deployedBytecode = "0x" } = await artifacts(name);
    if (released !== undefined && !hasFingerprint(deployedBytecode, released)) changed.push(name);
  }
  if (changed.length === 0) return;
  throw new DeploymentError(
    `The build of these contracts differs from the release, so relayers and tasks would refuse them: ${changed.join(", ")}. ` +
      "Undo your changes to the contracts, including comments, and to the compiler's settings. " +
      `Then run \`${installCommand()}\`.`,
  );
}
