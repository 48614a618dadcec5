import * as z from "zod";
import { DocumentError, parseDocument } from "../../protocol/input/document";
import { InputError } from "../../protocol/input/inputError";
import { configError } from "../../runtime/config/settings";
import { RelayerError } from "../../runtime/errors";
import { taskCommand } from "../../runtime/hints";
import { address } from "../../runtime/json";
import { requireKnownJson } from "../../runtime/version";
import { readUserText } from "../../sdk/store/userFile";

const deployed = z.object({ address: address.transform((value) => value.toLowerCase()), block: z.int().nonnegative() });

const link = z.object({ chainId: z.coerce.number(), counterpart: address });
const lockbox = deployed.extend({ symbol: z.string(), args: z.tuple([address, address, z.unknown(), z.array(link)]) });

const deploymentFileSchema = z.object({
  chainId: z.int().positive(),
  contracts: z.object({ Gateway: deployed }).catchall(deployed),
  external: z.record(z.string(), deployed).default({}),
  lockboxes: z.array(lockbox).default([]),
  handedOver: z.boolean().default(true),
});

/**
 * The parts of a deployment file that the relayer and services use. Contracts are listed by name, each with its
 * lowercase address and deployment block.
 */
export type Deployed = z.output<typeof deploymentFileSchema>;

/**
 * Reads the deployment file of a finished deployment.
 * @param key The name of the setting that specifies the file, for use in error messages.
 * @throws CONFIG_INVALID, with a remedy, if the file is unreadable or invalid, or if the deployment is unfinished.
 * @throws DATA_TOO_NEW if a newer release wrote it.
 */
export function readDeploymentFile(path: string, key: string): Deployed {
  const rejected = (problem: string, cause?: unknown) => configError([`${key}: ${path} ${problem}`], cause);
  let deploymentFile: Deployed;
  try {
    const text = readUserText(path, "document");
    requireKnownJson(`The deployment file ${path}`, text);
    deploymentFile = parseDocument(text, deploymentFileSchema, "json");
  } catch (error) {
    if (error instanceof RelayerError) throw error;
    if (error instanceof InputError) throw rejected(`cannot be used: ${error.message}`, error);
    const remedy = "Use the file that the deploy task wrote: deploy/deployments/<network>.json";
    const [flaw] = error instanceof DocumentError ? error.message.split("\n") : [];
    if (flaw === undefined) throw rejected(`cannot be read. ${remedy}`, error);
    throw rejected(`is not a valid deployment file (${flaw}). ${remedy}`);
  }
  // An unfinished deployment may lack contracts, which would silently disable roles that are on by default.
  if (!deploymentFile.handedOver) {
    throw rejected(
      `describes an unfinished deployment. The deployer must run \`${taskCommand("deploy")}\` again to finish it.`,
    );
  }
  return deploymentFile;
}
