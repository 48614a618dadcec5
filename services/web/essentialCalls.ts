/** The contracts through which players withdraw their funds and finish their games. */
export const ESSENTIAL_CONTRACTS = ["Rollup", "RollupVault", "GameEngine", "StateChannels"] as const;

/** The methods that run or read a contract. The others read the time, or prepare, send and track a transaction. */
const CONTRACT_METHODS: ReadonlySet<string> = new Set(["eth_call", "eth_estimateGas", "eth_getStorageAt"]);

interface Call {
  readonly method: string;
  readonly params: readonly unknown[];
}

function contractOf({ params: [first] }: Call): unknown {
  return typeof first === "object" && first !== null && "to" in first ? first.to : first;
}

/**
 * Returns true if a player may need a JSON-RPC request to withdraw or to finish a game. One call to an essential
 * contract is enough, because the web app batches it with whatever else the page reads.
 * @param contracts The addresses of the essential contracts, in lower case.
 */
export function isEssential(calls: readonly Call[], contracts: readonly string[]): boolean {
  const called = calls.filter(({ method }) => CONTRACT_METHODS.has(method)).map(contractOf);
  return called.length === 0 || called.some((to) => typeof to === "string" && contracts.includes(to.toLowerCase()));
}
