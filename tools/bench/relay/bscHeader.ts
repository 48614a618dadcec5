import { ZeroHash, id, toQuantity } from "ethers";
import type { RpcHeader } from "../../../protocol/proofs/blockHeader";
import { BscFinality } from "../../../protocol/bsc/finality";
import { BSC_RULES } from "../../../protocol/bsc/forks";
import { parseBlsKeys } from "../../../runtime/chain/finality/compiledBlsKeys";
import { minerFor } from "../../../devnet/bsc/roster";
import { voteOn, type VotedBlock } from "../../../devnet/bsc/votedBlock";
import { percentile } from "../../../devnet/traffic/observer";

/** Number of BSC's validators. */
const VALIDATORS = 21;
const HEADERS = 200;

/** Returns headers like BSC's, each with the votes of all validators for the previous one. */
function votedHeaders(): readonly RpcHeader[] {
  const rules = { epochLength: BSC_RULES.epochLength, turnLength: 16, lateEvery: Infinity };
  const headers: RpcHeader[] = [];
  let parent: VotedBlock | undefined;
  for (let number = 0; number < HEADERS; number++) {
    const header: RpcHeader = {
      number: toQuantity(number),
      timestamp: toQuantity(1_700_000_000 + number),
      hash: id(`block ${number}`),
      parentHash: parent?.hash ?? ZeroHash,
      miner: minerFor({ first: 0, count: VALIDATORS, offline: 0 }),
      sha3Uncles: ZeroHash,
      stateRoot: ZeroHash,
      transactionsRoot: ZeroHash,
      receiptsRoot: ZeroHash,
      logsBloom: `0x${"00".repeat(256)}`,
      difficulty: "0x2",
      gasLimit: "0x0",
      gasUsed: "0x0",
      nonce: "0x0000000000000000",
      baseFeePerGas: "0x0",
    };
    parent = voteOn(header, parent, rules);
    const { hash, extraData, mixHash } = parent;
    headers.push({ ...header, hash, extraData, mixHash });
  }
  return headers;
}

/**
 * Measures the median milliseconds to verify that a block of BSC is final, with the native library if it is installed.
 */
export function measureHeader(): number {
  const headers = votedHeaders();
  const [genesis] = headers as [RpcHeader];
  const finality = new BscFinality(genesis, String(genesis.hash), parseBlsKeys);
  const samples = headers.slice(3).map((carrier, index) => {
    const began = performance.now();
    finality.prove(headers[index + 1] as RpcHeader, carrier);
    return performance.now() - began;
  });
  return Number(percentile(samples, 50).toFixed(2));
}
