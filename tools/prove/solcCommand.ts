import { readFileSync } from "node:fs";
import { loadSolc } from "../compiler/solc";

// Answers `solc --standard-json` with the npm package `solc`, so that forge does not download a compiler.

process.stdout.write(loadSolc().compile(readFileSync(0, "utf8")));
