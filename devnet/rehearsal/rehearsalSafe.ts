import { JsonRpcProvider } from "ethers";
import { DAY_SECONDS } from "../../protocol/durations";
import { executeBatch } from "./safe";
import { print } from "../../sdk/terminal";

/**
 * Executes a Safe Transaction Builder file on the rehearsal chain, signed by the owners of its Safe. It first
 * moves the chain's clock forward by `days`.
 */
export async function rehearseSafe(path: string, days: number): Promise<void> {
  const url = process.env.REHEARSAL_NODE;
  if (url === undefined) throw new Error("REHEARSAL_NODE is not set. Run: . .data/rehearsal/environment.sh");
  const provider = new JsonRpcProvider(url, undefined, { staticNetwork: true });
  try {
    if (days > 0) await provider.send("evm_increaseTime", [days * DAY_SECONDS]);
    await executeBatch(await provider.getSigner(0), path);
    print(`executed ${path} and deleted the file`);
  } finally {
    provider.destroy();
  }
}
