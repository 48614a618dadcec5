import { id } from "ethers";
import type { StoreLocation } from "../../../runtime/sql/sqlEngine";
import { Store } from "../../../relayer/store/store";
import { headerAt, LANE, messagesUpTo } from "../../support/store/storeSamples";

/** Stops in the middle of a transaction until it is killed. Argument: the store's location as JSON. */
async function main(): Promise<void> {
  const store = await Store.open(JSON.parse(process.argv[2] as string) as StoreLocation);
  await store.transaction(async (repositories) => {
    await repositories.blocks.record(LANE, {
      cursor: 10n,
      messages: messagesUpTo(3n),
      results: [],
      header: headerAt(10n, 3n, id("acc 3")),
    });
    process.stdout.write("written\n");
    await new Promise((resolve) => setTimeout(resolve, 60_000));
  });
}

if (require.main === module) void main();
