import { createRequire } from "node:module";
import { parseKeysInJavaScript, type ParseBlsKeys } from "../../../protocol/bsc/blsKeys";

type Blst = typeof import("@chainsafe/blst");

/** Loads the native `blst` library, or returns undefined if the optional package is not installed. */
function loadBlst(): Blst | undefined {
  try {
    return createRequire(__filename)("@chainsafe/blst") as Blst;
  } catch {
    return undefined;
  }
}

/**
 * Returns a BLS key parser and verifier backed by the native `blst` library, which takes about 1 ms per signature.
 * Returns undefined if the library has no build for this machine.
 */
export function compiledKeys(): ParseBlsKeys | undefined {
  const blst = loadBlst();
  if (blst === undefined) return undefined;
  return (keys) => {
    const parsed = keys.map((key) => {
      try {
        return blst.PublicKey.fromBytes(key, true);
      } catch {
        return undefined;
      }
    });
    return {
      usable: parsed.map((key) => key !== undefined),
      verify(members, message, signature) {
        const voters = members.flatMap((member) => parsed[member] ?? []);
        if (voters.length === 0 || voters.length < members.length) return false;
        try {
          return blst.fastAggregateVerify(message, voters, blst.Signature.fromBytes(signature, true));
        } catch {
          return false;
        }
      },
    };
  };
}

export const parseBlsKeys: ParseBlsKeys = compiledKeys() ?? parseKeysInJavaScript;
