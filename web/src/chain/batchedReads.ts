import { batchedReader } from "../../../sdk/chain/batchedReader";
import type { ChainReader } from "../../../sdk/chain/boundContract";
import { readerOf, type Chain } from "./chain";

const readers = new WeakMap<Chain, ChainReader>();

/**
 * Returns the reader for a list that grows with an account's history. It makes one call for the reads that are started
 * together. Values that all visitors read do not use it, because the server can cache only single calls.
 */
export function listReaderOf(chain: Chain): ChainReader {
  const reader = readers.get(chain) ?? batchedReader(readerOf(chain));
  readers.set(chain, reader);
  return reader;
}
