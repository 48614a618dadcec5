import type { AirdropTree } from "../../runtime/airdrop/airdropTree";
import { readTreeFile } from "../../runtime/airdrop/treeFile";
import { unusableFile } from "../inputFile";

/** Loads an airdrop's tree file, and verifies it by rebuilding the Merkle tree from its entries. */
export function loadTree(path: string): Promise<AirdropTree> {
  return readTreeFile(path).catch((cause: unknown) => {
    throw unusableFile("tree", path, cause);
  });
}
