import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import type { FastifyInstance } from "fastify";
import * as z from "zod";
import { decodeText } from "../../protocol/input/decodeText";
import { readAirdropFile, type AirdropFileEntry } from "../../protocol/token/airdropList";
import { RelayerError } from "../../runtime/errors";
import { parseRequest } from "../../runtime/http/httpError";

const params = z.strictObject({ account: z.string().regex(/^0x[0-9a-fA-F]{40}$/, "expected an address") });

/**
 * Registers `GET /airdrops/:account`, which returns an account's airdrop entries with their Merkle proofs. They are
 * loaded from a folder of tree files. Throws CONFIG_INVALID if the folder is unreadable or a file is invalid.
 */
export function addAirdropRoute(app: FastifyInstance, folder: string | undefined): void {
  const listed = new Map<string, (AirdropFileEntry & { readonly root: string })[]>();
  for (const path of folder === undefined ? [] : filesIn(folder)) {
    const file = readAirdropFile(decodeText(readFileSync(path)));
    if (file === undefined) {
      throw new RelayerError(
        "CONFIG_INVALID",
        `airdrops: ${path} is not the Merkle tree file of an airdrop round. Every .json file in this folder must ` +
          "be one, so replace or remove the file. If it is one, save this file as UTF-8",
      );
    }
    for (const entry of file.entries) {
      const account = entry.account.toLowerCase();
      listed.getOrInsert(account, []).push({ ...entry, root: file.root });
    }
  }
  app.get(
    "/airdrops/:account",
    async (request) => listed.get(parseRequest(params, request.params).account.toLowerCase()) ?? [],
  );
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
