import { readFileSync } from "node:fs";
import { compileCached } from "../compiler/outputCache";
import { loadSolc } from "../compiler/solc";

// Answers `solc --standard-json` with the npm package `solc`, so that forge does not download a compiler.

void compileCached(readFileSync(0, "utf8"), (input) => loadSolc().compile(input)).then((output) =>
  process.stdout.write(output),
);
