import { parentPort } from "node:worker_threads";
import { loadSolc } from "./solc";

const solc = loadSolc();
parentPort?.on("message", (input: string) => parentPort?.postMessage(solc.compile(input)));
