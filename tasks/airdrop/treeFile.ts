import { readAirdropFile, type AirdropFile } from "../../protocol/token/airdropList";
import { textAt } from "../inputFile";
import { TaskError } from "../taskError";

/** Loads an airdrop's tree file, and verifies it by rebuilding the Merkle tree from its entries. */
export async function loadTree(path: string): Promise<AirdropFile> {
  const file = readAirdropFile(await textAt("tree", path));
  if (file === undefined) {
    throw new TaskError(
      `--tree ${path}: this file was not written by airdrop:build, or it was changed since. Build it again ` +
        "from the CSV list.",
    );
  }
  return file;
}
