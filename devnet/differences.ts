/**
 * All limits and times in which `npm start` and the browser tests differ from a public site and its operators. The contracts'
 * waiting times are those of `localParameters`, whose governor needs a thousandth of the COS. Beside these, keys are plain, chains are asked once a block, and the front (`site/front.ts`) stands in the place of the
 * proxy with TLS. The addresses of Safe 1.4.1 have the code of 1.5.0 (`safeContracts.ts`).
 * Uniswap v2 and EAS play PancakeSwap and BAS (`externalContracts.ts`).
 * Two providers that believe any name (`site/standInProvider.ts`) play Google and Apple.
 */
export const LOCAL = {
  /** Chains: the home chain has BSC's block time and votes, and changes its validators in less than a minute. */
  chains: {
    blockSeconds: 0.45,
    epochs: { epochLength: 50, turnLength: 12 },
    maxGasPriceGwei: 100,
    names: { home: { title: "Home", nativeSymbol: "BNB" }, remote: { title: "Remote", nativeSymbol: "ETH" } },
  },
  /** The rest is merged into `site.yaml`. Test coins are plenty. */
  stake: 0.1,
  /** All visitors have one network address, here and in the next three. */
  sponsor: { gift: 1, dailyGifts: 2_000, dailyGas: 100, maxFastWithdrawal: 1_000, ipPercent: 100 },
  web: { callsPerSecond: 1_000, totalCallsPerSecond: 2_000 },
  nostr: { connectionsPerIp: 250 },
  /** A published game needs no operator; all visitors have one network address. */
  files: { listsAll: true, requestsPerSecond: 1_000 },
  /** The clock can be moved by years. */
  indexer: { requestsPerSecond: 1_000, layer2Days: 36_500 },
  /** Waiting time: a batch is sealed after five seconds, not fifteen. */
  sequencer: { batch: { ageMs: 5_000 } },
} as const;
