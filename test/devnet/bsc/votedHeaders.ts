import { expect } from "chai";
import { BSC_TESTNET_RULES } from "../../../devnet/bsc/endpoint";
import { BscFinality } from "../../../protocol/bsc/finality";
import { scheduleOf } from "../../../protocol/bsc/forks";
import { hashesTo, type RpcHeader } from "../../../protocol/proofs/blockHeader";
import { parseBlsKeys } from "../../../runtime/chain/finality/compiledBlsKeys";

export const RULES = {
  ...BSC_TESTNET_RULES,
  epochLength: 20,
  turnLength: 2,
  lateEvery: Infinity,
  retainedStates: 1_000,
};

type HeaderSource = (number: number) => Promise<RpcHeader>;

/** Returns a relayer's finality check after it has followed the validator sets up to a block. */
export async function finalityAt(header: HeaderSource, until: number): Promise<BscFinality> {
  const genesis = await header(0);
  const finality = new BscFinality(genesis, String(genesis.hash), parseBlsKeys, scheduleOf([], RULES.epochLength));
  while (finality.nextEpoch + 2 <= until) {
    finality.follow(await header(finality.nextEpoch), await header(finality.nextEpoch + 2));
  }
  return finality;
}

/** Checks each header by its own hash, its parent's, and the votes two blocks later. */
export async function expectProvenHeaders(header: HeaderSource, from: number, to: number): Promise<void> {
  const finality = await finalityAt(header, to);
  const headers = await Promise.all(Array.from({ length: to - from + 1 }, (_, index) => header(from + index)));
  headers.forEach((each, index) => {
    expect(hashesTo(each, String(each.hash))).to.equal(true);
    if (index > 0) expect(each.parentHash).to.equal(headers[index - 1]?.hash);
    if (index > 1) finality.prove(headers[index - 2] as RpcHeader, each);
  });
}
