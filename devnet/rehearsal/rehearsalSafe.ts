import { parseArgs } from "node:util";
import { ReceiptProvider } from "../../sdk/chain/receiptProvider";
import { executeBatch } from "./safe";

const USAGE = "usage: npm run rehearsal -- safe [--days 2] batch.json";
const DAY = 86_400;

/**
 * Executes a Safe Transaction Builder file on the rehearsal chain, signed by the owners of its Safe. With `--days`, it
 * first moves the chain's clock forward.
 */
export async function rehearseSafe(args: string[]): Promise<void> {
  const { values, positionals } = parseArgs({
    args,
    options: { days: { type: "string", default: "0" } },
    allowPositionals: true,
  });
  const [path, ...others] = positionals;
  const url = process.env.REHEARSAL_NODE;
  const days = Number(values.days);
  if (path === undefined || others.length > 0 || !Number.isInteger(days)) throw new Error(USAGE);
  if (url === undefined) throw new Error("REHEARSAL_NODE is not set. Run: . .data/rehearsal/environment.sh");
  const provider = new ReceiptProvider(url, undefined, { staticNetwork: true });
  try {
    if (days > 0) await provider.send("evm_increaseTime", [days * DAY]);
    await executeBatch(await provider.getSigner(0), path);
    console.log(`executed ${path} and deleted the file`);
  } finally {
    provider.destroy();
  }
}
