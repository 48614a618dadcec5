/**
 * The limits and timings in which `npm start` and the browser tests differ from a public site and its operators.
 *
 * A local network also differs in these ways:
 * - The contracts use the delays of `localParameters`, and the governor needs only a thousandth of the usual COS.
 * - Private keys are stored in plain text, and chains are polled once per block.
 * - A local proxy (`site/front.ts`) replaces the TLS proxy.
 * - The addresses of Safe 1.4.1 hold the code of Safe 1.5.0 (`safeContracts.ts`).
 * - Uniswap v2 and EAS stand in for PancakeSwap and BAS (`externalContracts.ts`).
 * - Two mock sign-in providers that accept any name (`site/standInProvider.ts`) stand in for Google and Apple.
 */
export const LOCAL = {
  /**
   * The chain settings. The home chain has BSC's block time and validator votes, but its validator set can change in
   * less than a minute.
   */
  chains: {
    blockSeconds: 0.45,
    epochs: { epochLength: 50, turnLength: 12 },
    maxGasPriceGwei: 100,
    names: { home: { title: "Home", nativeSymbol: "BNB" }, remote: { title: "Remote", nativeSymbol: "ETH" } },
  },
  /**
   * This setting and the following ones are merged into `site.yaml`. The amounts are generous because test funds are
   * plentiful.
   */
  stake: 0.1,
  /** All local visitors share one IP address, so the per-IP limits are raised here and in the next three sections. */
  sponsor: {
    gift: 1,
    dailyGifts: 2_000,
    dailyGas: 100,
    maxFastWithdrawal: 1_000,
    ipPercent: 100,
    accountsPerIp: 10_000,
  },
  /**
   * Scripts and tests often have no token, so they all count as one client here and in the next sections. A token costs
   * almost no work, so that tests stay fast.
   */
  web: { callsPerSecond: 1_000, totalCallsPerSecond: 10_000, tokenDifficulty: 1, tokensPerIp: 10_000 },
  nostr: { connectionsPerClient: 250 },
  /**
   * Published games are listed without the operator's approval. The rate limit is raised because visitors without a
   * token count as one client.
   */
  files: { listsAll: true, requestsPerSecond: 1_000 },
  /** Layer 2 history is retained for a century, because the local clock can be moved forward by years. */
  indexer: { requestsPerSecond: 1_000, layer2Days: 36_500 },
  /** To reduce waiting, the sequencer seals a batch after five seconds instead of fifteen. */
  sequencer: { batch: { ageMs: 5_000 } },
} as const;
