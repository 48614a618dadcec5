import { readdirSync } from "node:fs";
import { join } from "node:path";
import type { FastifyInstance } from "fastify";
import * as z from "zod";
import type { AirdropTree } from "../../runtime/airdrop/airdropTree";
import { readTreeFile } from "../../runtime/airdrop/treeFile";
import { RelayerError } from "../../runtime/errors";
import { parseRequest } from "../../runtime/http/httpError";
import { fileProblem } from "../../sdk/store/userFile";

const params = z.strictObject({ account: z.string().regex(/^0x[0-9a-fA-F]{40}$/, "expected an address") });

/**
 * Registers `GET /airdrops/:account`, which returns an account's airdrop entries with their Merkle proofs. They are
 * loaded from a folder of tree files. Throws CONFIG_INVALID if the folder is unreadable or a file is invalid.
 */
export async function addAirdropRoute(app: FastifyInstance, folder: string | undefined): Promise<void> {
  const trees: AirdropTree[] = [];
  for (const path of folder === undefined ? [] : filesIn(folder)) trees.push(await loadTree(path));
  app.get("/airdrops/:account", async (request) => {
    const { account } = parseRequest(params, request.params);
    return trees.flatMap((tree) => tree.claimOf(account) ?? []);
  });
}

function loadTree(path: string): Promise<AirdropTree> {
  return readTreeFile(path).catch((cause: unknown) => {
    const rule = "Every .json file in this folder must be the tree file of an airdrop round.";
    throw new RelayerError("CONFIG_INVALID", `airdrops: ${path}: ${fileProblem(cause)} ${rule}`, { cause });
  });
}

function filesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder).flatMap((name) => (/\.json$/i.test(name) ? [join(folder, name)] : []));
  } catch (cause) {
    throw new RelayerError(
      "CONFIG_INVALID",
      `airdrops: the folder ${folder} cannot be read. Check that it exists and that this process has permission to ` +
        "read it",
      { cause },
    );
  }
}
