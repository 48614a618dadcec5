import type { EthereumProvider } from "hardhat/types";

/*
 * solidity-coverage finds its counters by inspecting every EVM step in JavaScript, which would take most of a coverage
 * run. Hardhat's EVM can instead collect the input of each call to one reserved address. This module turns the counters
 * into such calls, and reads the result.
 *
 * The EVM reports equal inputs only once per call or transaction, which is enough to tell whether code was reached. But
 * solidity-coverage concludes that a modifier or `require` has failed if the counter before it is higher than the one
 * after it, and a reentrancy guard passes and fails in the same transaction. These counters therefore append the
 * remaining gas to their ID, which makes each hit a different input.
 */

/** The address whose calls Hardhat's EVM reports. */
const COLLECTOR = "0xc0bEc0BEc0BeC0bEC0beC0bEC0bEC0beC0beC0BE";
const ID_BYTES = 8;
const ID_AND_GAS_BYTES = 32;

/** The head of a function that solidity-coverage adds to each contract and file, and calls with a counter's ID. */
const HOOK =
  /function (c_(?:true|false)?[0-9a-f]{8})\(bytes8 (c__[0-9a-f]{8})\) (internal )?pure(?: returns \(bool\))? ?\{/g;
/** The call of a hook before or after a modifier or `require`. */
const CHECK_COUNTER =
  /(c_[0-9a-f]{8})\((0x[0-9a-f]{16})\); \/\* (?:modifier-pre|modifier-post|requirePre|requirePost) /g;

/**
 * Returns the Solidity code of `<hook>_send(id, size)`, which calls the collector with the first `size` bytes of a word
 * that holds the ID and the remaining gas. It must be `pure`, so it reaches the `view` function that makes the call
 * through a function pointer whose type it changes in assembly.
 */
const senderOf = (hook: string, visibility: string): string => `
  function ${hook}_call(bytes8 c__id, uint256 c__size) ${visibility}view {
    assembly ("memory-safe") {
      let c__scratch := mload(0)
      mstore(0, or(c__id, gas()))
      pop(staticcall(gas(), ${COLLECTOR}, 0, c__size, 0, 0))
      mstore(0, c__scratch)
    }
  }
  function ${hook}_send(bytes8 c__id, uint256 c__size) ${visibility}pure {
    function(bytes8, uint256) internal view c__view = ${hook}_call;
    function(bytes8, uint256) internal pure c__pure;
    assembly ("memory-safe") { c__pure := c__view }
    c__pure(c__id, c__size);
  }
`;

/** Makes the counters of a source that solidity-coverage has instrumented call the collector. */
export function withNativeCounters(source: string): string {
  return source
    .replace(CHECK_COUNTER, `$1_send($2, ${ID_AND_GAS_BYTES}); /* `)
    .replace(
      HOOK,
      (head, hook: string, id: string, visibility = "") =>
        `${senderOf(hook, visibility)}${head} ${hook}_send(${id}, ${ID_BYTES});`,
    );
}

/** The internals of a Hardhat provider. Providers wrap each other, and the innermost one holds the chain. */
interface ProviderInternals {
  readonly _wrapped?: ProviderInternals;
  readonly _providerConfig?: { observability: object };
}

/**
 * Restarts the in-process chain with a collector, which also survives later resets.
 *
 * @returns The hits of each counter by its ID, which grow as tests run.
 */
export async function collectHits(provider: EthereumProvider): Promise<Record<string, number>> {
  const hits: Record<string, number> = {};
  const onCollectedCoverageCallback = async (inputs: readonly Uint8Array[]): Promise<void> => {
    for (const input of inputs) {
      const id = `0x${Buffer.from(input).toString("hex", 0, ID_BYTES)}`;
      hits[id] = (hits[id] ?? 0) + 1;
    }
  };

  // The first request creates the chain.
  await provider.send("eth_chainId");
  let innermost = provider as ProviderInternals;
  while (innermost._wrapped !== undefined) innermost = innermost._wrapped;
  if (innermost._providerConfig === undefined) {
    throw new Error("This version of Hardhat hides its chain's configuration. Adapt tools/coverage/nativeCounters.ts.");
  }
  innermost._providerConfig.observability = { codeCoverage: { onCollectedCoverageCallback } };
  await provider.send("hardhat_reset");
  return hits;
}
