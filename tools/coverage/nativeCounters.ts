import type { EthereumProvider } from "hardhat/types";

/*
 * solidity-coverage finds its counters by inspecting every EVM step in JavaScript, which would take most of a coverage
 * run. Hardhat's EVM can instead collect the input of each call to one reserved address. This module turns the counters
 * into such calls, and reads the result.
 *
 * The EVM reports a counter at most once per call or transaction. A modifier or `require` that passes and fails within
 * the same transaction is therefore counted only as passing. This can show a gap that does not exist, but hides none.
 */

/** The address whose calls Hardhat's EVM reports. */
const COLLECTOR = "0xc0bEc0BEc0BeC0bEC0beC0bEC0bEC0beC0beC0BE";

/** The head of a function that solidity-coverage adds to each contract and file, and calls with a counter's ID. */
const HOOK =
  /function (c_(?:true|false)?[0-9a-f]{8})\(bytes8 (c__[0-9a-f]{8})\) (internal )?pure(?: returns \(bool\))? ?\{/g;

/**
 * Makes each hook in an instrumented source call the collector. A hook must stay `pure`, so it reaches the `view`
 * function that makes the call through a function pointer whose type it changes in assembly.
 */
export function withNativeCounters(source: string): string {
  return source.replace(
    HOOK,
    (head, name: string, counter: string, visibility = "") => `
      function ${name}_send(bytes8 c__id) ${visibility}view {
        assembly ("memory-safe") {
          let c__scratch := mload(0)
          mstore(0, c__id)
          pop(staticcall(gas(), ${COLLECTOR}, 0, 8, 0, 0))
          mstore(0, c__scratch)
        }
      }
      ${head}
        function(bytes8) internal view c__view = ${name}_send;
        function(bytes8) internal pure c__pure;
        assembly ("memory-safe") { c__pure := c__view }
        c__pure(${counter});`,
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
 * @returns The number of calls and transactions that have reached each counter, by its ID. It grows as tests run.
 */
export async function collectHits(provider: EthereumProvider): Promise<Record<string, number>> {
  const hits: Record<string, number> = {};
  const onCollectedCoverageCallback = async (ids: readonly Uint8Array[]): Promise<void> => {
    for (const id of ids) {
      const key = `0x${Buffer.from(id).toString("hex")}`;
      hits[key] = (hits[key] ?? 0) + 1;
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
