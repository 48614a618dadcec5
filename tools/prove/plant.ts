import type { Output } from "./programs";
import type { Suite } from "./suites";

/** A bug that is planted in a copy of a contract, to show that a property can fail. */
export interface Plant {
  /** The properties that must each detect the bug. */
  readonly breaks: readonly string[];
  /** The path under `contracts` and the function, such as `staking/StakePool.sol:claim`. */
  readonly at: string;
  /**
   * The expression, or the statement with its semicolon, that the bug replaces. It must occur exactly once in the
   * function. If it is absent, the bug is a statement that runs at the start of the function.
   */
  readonly code?: string;
  readonly bug: string;
}

/** Runs a suite with the bug that has the number `plant`, and passes if `property` fails because of that bug. */
export type Detector = (plant: number, property: string) => Output;

/** The planted bugs of each suite, by the suite's name. */
export type Plants = Readonly<Record<string, readonly Plant[]>>;

interface Edit {
  readonly start: number;
  readonly end: number;
  readonly text: string;
}

const SWITCH_FILE = "contracts/Planted.sol";

/** Reads the number of the active bug from `block.coinbase`. The cast lets pure functions do so as well. */
const SWITCH_SOURCE = `// SPDX-License-Identifier: MIT
pragma solidity ^0.8.0;

function isActive(uint256 number) view returns (bool) {
    return uint160(address(block.coinbase)) == number;
}

function planted(uint256 number) pure returns (bool) {
    function(uint256) view returns (bool) read = isActive;
    function(uint256) pure returns (bool) cast;
    assembly { cast := read }
    return cast(number);
}
`;

/** Returns the edit that runs a plant's bug while the plant's number is active, and the original code otherwise. */
function editOf(source: string, { at, code, bug }: Plant, number: number): Edit {
  const functions = source.matchAll(new RegExp(`^( *)function ${at.split(":")[1]}\\([^{;]*\\{([^]*?)^\\1\\}`, "gm"));
  const starts = [...functions].flatMap(({ 0: whole, 1: indent = "", 2: body = "", index }) => {
    const offset = index + whole.length - indent.length - 1 - body.length;
    if (code === undefined) return [offset];
    return Array.from(body, (_, position) => offset + position).filter((start) => source.startsWith(code, start));
  });
  const [start] = starts;
  if (start === undefined || starts.length > 1) {
    throw new Error(
      `A planted bug no longer applies: contracts/${at} must contain \`${code ?? "a function"}\` once, ` +
        `but does ${starts.length} times. Update the bug in tools/prove/plants.`,
    );
  }
  const text =
    code === undefined || code.endsWith(";")
      ? `{ if (planted(${number})) { ${bug} } else { ${code ?? ""} } }`
      : `(planted(${number}) ? (${bug}) : (${code}))`;
  return { start, end: start + (code?.length ?? 0), text };
}

/**
 * Returns the sources that change when all of `plants` are planted, by path. Each bug is behind a switch, so one build
 * serves them all and only one is active at a time. The number of a bug is its position in `plants`, counted from 1.
 *
 * @param read Returns the original source at a path from the repository's root.
 */
export function plantAll(plants: readonly Plant[], read: (file: string) => string): ReadonlyMap<string, string> {
  const fileOf = ({ at }: Plant): string => `contracts/${at.split(":")[0]}`;
  const sources = new Map([[SWITCH_FILE, SWITCH_SOURCE]]);
  for (const file of new Set(plants.map(fileOf))) {
    const original = read(file);
    const edits = plants.flatMap((plant, index) =>
      fileOf(plant) === file ? [editOf(original, plant, index + 1)] : [],
    );
    let source = "";
    let done = 0;
    for (const { start, end, text } of edits.sort((a, b) => a.start - b.start)) {
      if (start < done) throw new Error(`Two planted bugs overlap at \`${original.slice(start, end)}\` in ${file}.`);
      source = source + original.slice(done, start) + text;
      done = end;
    }
    sources.set(file, `${source}${original.slice(done)}import {planted} from "${SWITCH_FILE}";\n`);
  }
  return sources;
}

/** Describes each property that no planted bug breaks, and each planted bug that names an unknown property. */
export function plantingGaps(suites: readonly Suite[], plants: Plants): readonly string[] {
  const targets = Object.entries(plants).flatMap(([name, list]) =>
    list.flatMap(({ breaks }) => breaks.map((property) => ({ name, property }))),
  );
  const unknown = targets.filter(
    ({ name, property }) => !suites.some((suite) => suite.name === name && suite.properties.includes(property)),
  );
  const properties = new Set(suites.flatMap((suite) => suite.properties));
  const untested = [...properties].filter((property) => !targets.some((target) => target.property === property));
  return [
    ...unknown.map(({ name, property }) => `A planted bug names "${property}", which is not a property of ${name}.`),
    ...untested.map((property) => `"${property}" has no planted bug. Add one in tools/prove/plants.`),
  ];
}
