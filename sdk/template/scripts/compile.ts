/** Compiles the rules into `build/MyGame.json`. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { decodeSolidity } from "cos-gamenet/rules";
import solc from "solc";

const SOURCE = "contracts/MyGame.sol";
/** Gas that each call of the rules gets, 10,000 to 1,000,000. A call that needs more fails; layer 2 charges all of it. */
const CALL_GAS = 25_000;

const readSource = (path: string): string => decodeSolidity(path, readFileSync(path));

const input = {
  language: "Solidity",
  sources: { [SOURCE]: { content: readSource(SOURCE) } },
  settings: {
    evmVersion: "cancun",
    optimizer: { enabled: true, runs: 1_000 },
    // By default the compiler appends data to the code, which the registry would refuse.
    metadata: { appendCBOR: false },
    outputSelection: { "*": { "*": ["abi", "evm.deployedBytecode.object"] } },
  },
};

/** Finds imported contracts: this game's own, and those of packages. */
function findImport(path: string): { contents: string } | { error: string } {
  const file = path.startsWith("contracts/") ? path : `node_modules/${path}`;
  return existsSync(file) ? { contents: readSource(file) } : { error: "there is no such file" };
}

const { contracts, errors = [] } = JSON.parse(solc.compile(JSON.stringify(input), { import: findImport }));
for (const { formattedMessage } of errors) console.error(formattedMessage);
if (errors.some(({ severity }: { severity: string }) => severity === "error")) process.exit(1);

if (!contracts[SOURCE].MyGame) throw new Error(`${SOURCE} has no contract MyGame. Rename it in this script too.`);
const { abi, evm } = contracts[SOURCE].MyGame;
const compiled = { abi, deployedBytecode: `0x${evm.deployedBytecode.object}` };
mkdirSync("build", { recursive: true });
writeFileSync("build/MyGame.json", JSON.stringify({ ...compiled, callGas: CALL_GAS }));
