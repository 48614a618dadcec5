import { toQuantity, type JsonRpcApiProvider, type Provider } from "ethers";

// The methods of an ethers provider return cached responses for 250 ms, which is longer than a local chain takes to
// mine. Raw requests avoid the cache. Only a provider that combines several endpoints cannot make them.

const hasRpc = (provider: Provider): provider is Provider & Pick<JsonRpcApiProvider, "send"> => "send" in provider;

/** Returns the number of an account's transactions up to a block. */
export async function nonceAt(
  provider: Provider,
  account: string,
  block: number | "latest" | "pending",
): Promise<number> {
  if (!hasRpc(provider)) return provider.getTransactionCount(account, block);
  const tag = typeof block === "number" ? toQuantity(block) : block;
  return Number(BigInt(await provider.send("eth_getTransactionCount", [account, tag])));
}

export async function latestBlock(provider: Provider): Promise<number> {
  return hasRpc(provider) ? Number(BigInt(await provider.send("eth_blockNumber", []))) : provider.getBlockNumber();
}

export async function broadcastRaw(provider: Provider, raw: string): Promise<void> {
  await (hasRpc(provider) ? provider.send("eth_sendRawTransaction", [raw]) : provider.broadcastTransaction(raw));
}

/** The fields of a mined transaction that identify its call. */
export interface BlockTransaction {
  readonly hash: string;
  readonly from: string;
  readonly nonce: string | number;
  readonly to?: string | null;
  readonly input: string;
  readonly value: string | bigint;
}

/** Avoids ethers' parser where it can, because that rejects a whole block if it cannot parse one transaction. */
export async function transactionsIn(provider: Provider, number: number): Promise<readonly BlockTransaction[]> {
  if (hasRpc(provider)) return (await provider.send("eth_getBlockByNumber", [toQuantity(number), true])).transactions;
  const block = await provider.getBlock(number, true);
  if (block === null) throw new Error(`The endpoint does not have block ${number}.`);
  return block.prefetchedTransactions.map(({ hash, from, nonce, to, data, value }) => {
    return { hash, from, nonce, to, input: data, value };
  });
}
