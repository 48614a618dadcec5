import { failureCode } from "../../../../../runtime/errors";
import { Store } from "../../../../../relayer/store/store";
import { lockStore } from "../../../../../relayer/store/storeLock";

/** More than a write-ahead log of the size that its disk allows. */
const CHECKS = 900;

/** Opens a SQLite file as a relayer does; reports the error that ended it, or the number of passed checks. */
async function main(sqlite: string): Promise<void> {
  try {
    const lock = lockStore({ sqlite });
    const store = await Store.open({ sqlite });
    let checks = 0;
    while (
      checks < CHECKS &&
      (await store.check().then(
        () => true,
        () => false,
      ))
    ) {
      checks += 1;
    }
    await store.close();
    lock?.release();
    process.stdout.write(JSON.stringify({ checks }));
  } catch (error) {
    process.stdout.write(JSON.stringify({ code: failureCode(error), message: (error as Error).message }));
  }
}

if (require.main === module) void main(process.argv[2] as string);
