import { resolve } from "node:path";
import { readResults, summarizeResults } from "../audit/results";
import { snapshotPage, withParts } from "../docs/generatedParts";
import { benchmarkParts } from "./benchmarks";
import { capacityParts } from "./capacity";
import { peerParts } from "./peers";

const ROOT = resolve(__dirname, "../..");

/** The committed pages whose generated parts quote the rollup's rates or a recorded result. */
const PAGES = [
  "README.md",
  "docs/benchmarks.md",
  "docs/guides/operate/capacity.md",
  "docs/specification/rollup-settlement.md",
];

/** Returns the text that each page with figures should have, by path. */
export function figurePages(): ReadonlyMap<string, string> {
  const parts = {
    ...benchmarkParts(),
    ...capacityParts(),
    ...peerParts(),
    tests: summarizeResults(readResults(ROOT)),
  };
  return new Map(PAGES.map((page) => [page, withParts(page, parts)]));
}

/** Updates or checks the figures in the documentation. Returns true if they were current. */
export function snapshotFigures(check: boolean): boolean {
  const wereCurrent = Array.from(figurePages(), ([page, text]) => snapshotPage(page, text, check));
  return !wereCurrent.includes(false);
}
