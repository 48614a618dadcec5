import { sha256 } from "ethers";
import { BLOCK_BYTES, fileAt, rootOf, type Block, type FileId } from "./cid";

/** Splits a file into IPFS blocks. The last block's CID is the CID of the file. */
export function blocksOf(file: Uint8Array): readonly Block[] {
  const blocks = Array.from({ length: Math.max(1, Math.ceil(file.length / BLOCK_BYTES)) }, (_, at) => {
    const bytes = file.subarray(at * BLOCK_BYTES, (at + 1) * BLOCK_BYTES);
    return { cid: fileAt(sha256(bytes), bytes.length).cid, bytes };
  });
  if (blocks.length === 1) return blocks;
  const root = rootOf(blocks.map(({ cid, bytes }) => ({ cid, size: bytes.length })));
  return [...blocks, { cid: fileAt(sha256(root), file.length).cid, bytes: root }];
}

export const fileIdOf = (file: Uint8Array): FileId => ({
  cid: (blocksOf(file).at(-1) as Block).cid,
  size: file.length,
});
