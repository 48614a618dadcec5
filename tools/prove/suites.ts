import { readFileSync, readdirSync } from "node:fs";
import { join, posix } from "node:path";

/** The folders in `test/proofs` that hold the invariant campaigns and the symbolic proofs. */
export type Method = "invariants" | "symbolic";

/** A Solidity file with an invariant campaign, or with symbolic proofs. */
export interface Suite {
  /** The file's name without `.t.sol`. */
  readonly name: string;
  readonly method: Method;
  /** The file's path from the repository's root. */
  readonly file: string;
  readonly contract: string;
  /** The texts that a campaign passes to `_check`, or the names of the proofs. */
  readonly properties: readonly string[];
  /** The texts that a campaign passes to `_reach`. */
  readonly states: readonly string[];
}

const SUFFIX = ".t.sol";

/** Returns the source of a file, followed by the sources that it imports from its own folder. */
function withBases(root: string, file: string): string {
  const source = readFileSync(join(root, file), "utf8");
  const bases = Array.from(source.matchAll(/from "(\.\/[^"]+)"/g), ([, path = ""]) => posix.join(file, "..", path));
  return [source, ...bases.map((base) => withBases(root, base))].join("\n");
}

/** Returns the distinct string literals that are the last argument of a call to the function `name`. */
export function literalsOf(source: string, name: string): readonly string[] {
  const calls = source.matchAll(new RegExp(`\\b${name}\\([^;]*?,\\s*"([^"]+)"\\s*\\);`, "g"));
  return [...new Set(Array.from(calls, ([, text = ""]) => text))];
}

function readSuite(root: string, method: Method, fileName: string): Suite {
  const file = `test/proofs/${method}/${fileName}`;
  const source = withBases(root, file);
  const contract = /^contract (\w+) is (\w*Campaign|Proof) /m.exec(source)?.[1];
  const proofs = Array.from(source.matchAll(/function (check_\w+)/g), ([, name = ""]) => name);
  const properties = method === "symbolic" ? proofs : literalsOf(source, "_check");
  if (contract === undefined || properties.length === 0) {
    throw new Error(`${file} must have a contract that extends Campaign or Proof, with at least one property.`);
  }
  const name = posix.basename(file, SUFFIX);
  return { name, method, file, contract, properties, states: literalsOf(source, "_reach") };
}

/** Lists the campaigns, followed by the proofs. */
export function readSuites(root: string): readonly Suite[] {
  return (["invariants", "symbolic"] as const).flatMap((method) =>
    readdirSync(join(root, "test/proofs", method))
      .filter((file) => file.endsWith(SUFFIX))
      .sort()
      .map((file) => readSuite(root, method, file)),
  );
}
