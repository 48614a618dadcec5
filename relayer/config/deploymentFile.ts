import { readFileSync } from "node:fs";
import * as z from "zod";
import { configError } from "../../runtime/config/settings";
import { address } from "../../runtime/json";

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

/** The part of a deployment file that programs read: contracts by name, with lowercase address and first block. */
export type Deployed = z.output<typeof deploymentFileSchema>;

/**
 * Reads the deployment file of a finished deployment. Throws CONFIG_INVALID with the remedy.
 * @param key The setting that names the file.
 */
export function readDeploymentFile(path: string, key: string): Deployed {
  const rejected = (problem: string, cause?: unknown) => configError([`${key}: ${path} ${problem}`], cause);
  let deploymentFile: Deployed;
  try {
    deploymentFile = deploymentFileSchema.parse(JSON.parse(readFileSync(path, "utf8")));
  } catch (error) {
    const problem =
      error instanceof z.ZodError || error instanceof SyntaxError ? "is not a valid deployment file" : "cannot be read";
    throw rejected(`${problem}. Use the file that the deploy task wrote: deploy/deployments/<network>.json`, error);
  }
  // Contracts may be missing, and with them the roles that are on by default.
  if (!deploymentFile.handedOver)
    throw rejected(
      "describes an unfinished deployment. The deployer must run `npx hardhat deploy` again to finish it.",
    );
  return deploymentFile;
}
