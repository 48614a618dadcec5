/** Starts a chain on this machine with the game on it, and opens the page. Ctrl-C ends both. */
import { spawn } from "node:child_process";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { createInterface } from "node:readline";
import { deployLocally } from "cos-gamenet/local";
import contracts from "cos-gamenet/contracts/sessions.json" with { type: "json" };
import { JsonRpcProvider } from "ethers";
import { createServer } from "vite";

const url = await startChain();
console.log(`A local chain runs at ${url}`);

const provider = new JsonRpcProvider(url, undefined, { pollingInterval: 50 });
const { bytecode, callGas } = JSON.parse(readFileSync("build/MyGame.json", "utf8"));
const network = await deployLocally(await provider.getSigner(), contracts, bytecode, { callGas });
provider.destroy();
// The page reads the addresses from this file.
mkdirSync("public", { recursive: true });
writeFileSync("public/network.json", JSON.stringify({ url, ...network }));

const page = await createServer({ server: { open: process.env.BROWSER !== "none" } });
await page.listen();
page.printUrls();

/** Starts Anvil, a small Ethereum node, on a free port. Its accounts have coins for trying. */
function startChain(): Promise<string> {
  const anvil = spawn("anvil", ["--port", "0"], { stdio: ["ignore", "pipe", "inherit"] });
  for (const signal of ["SIGINT", "SIGTERM"] as const) process.once(signal, () => process.exit());
  process.once("exit", () => anvil.kill());
  return new Promise((resolve, reject) => {
    anvil.once("error", reject);
    anvil.once("exit", () => reject(new Error("anvil has ended")));
    createInterface(anvil.stdout).on("line", (line) => {
      const address = /^Listening on (.+)$/.exec(line)?.[1];
      if (address !== undefined) resolve(`http://${address}`);
    });
  });
}
