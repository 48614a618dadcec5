import type { Provider } from "ethers";
import { latestBlock, nonceAt, transactionsIn, type BlockTransaction } from "./freshReads";

/** The number of blocks that are read one by one. A longer range is narrowed by bisection first. */
const SCANNED_BLOCKS = 64;

/** Follows the chain, and finds the transaction with which an account has used a nonce. */
export class NonceSearch {
  /** The transaction that was found last. A reorganization may have removed it since. */
  found: BlockTransaction | undefined;
  /** The number of checks in a row that found the nonce used in a block whose state the endpoint no longer has. */
  untracedChecks = 0;
  private firstBlock: number;

  /** @param afterBlock A block in which the nonce was still unused. */
  constructor(
    private readonly provider: Provider,
    private readonly from: string,
    afterBlock: number,
  ) {
    this.firstBlock = afterBlock + 1;
  }

  /** Returns true if the nonce is used in the latest block, and then looks for its transaction. */
  async check(nonce: number): Promise<boolean> {
    const head = await latestBlock(this.provider);
    if ((await nonceAt(this.provider, this.from, head)) <= nonce) {
      this.firstBlock = head + 1;
      return false;
    }
    const lastBlock = await this.narrow(nonce, head);
    const lastScanned = Math.min(lastBlock, this.firstBlock + SCANNED_BLOCKS);
    for (let block = this.firstBlock; block <= lastScanned; block++) {
      const transactions = await transactionsIn(this.provider, block);
      this.found = transactions.find((each) => isSameHex(each.from, this.from) && Number(each.nonce) === nonce);
      if (this.found !== undefined) break;
      this.firstBlock = block + 1;
    }
    const isUntraced = this.found === undefined && lastScanned < lastBlock;
    this.untracedChecks = isUntraced ? this.untracedChecks + 1 : 0;
    return true;
  }

  /** Bisects the range as far as the endpoint has the state, and returns its last block. */
  private async narrow(nonce: number, head: number): Promise<number> {
    let lastBlock = head;
    while (lastBlock - this.firstBlock > SCANNED_BLOCKS) {
      const middle = Math.floor((this.firstBlock + lastBlock) / 2);
      const count = await nonceAt(this.provider, this.from, middle).catch(() => undefined);
      if (count === undefined) break;
      if (count > nonce) lastBlock = middle;
      else this.firstBlock = middle + 1;
    }
    return lastBlock;
  }
}

export const isSameHex = (first: string | null | undefined, second: string | null): boolean =>
  first?.toLowerCase() === second?.toLowerCase();
