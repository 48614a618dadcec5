import { useFastKeccak } from "../../../../runtime/fastKeccak";
import { Store } from "../../../../relayer/store/store";
import { catchUp } from "../../../support/endpoints/catchUp";

/** Reads a lane whose logs are far larger than this process's memory. Argument: the path of a new store. */
async function main(): Promise<void> {
  await useFastKeccak();
  const store = await Store.open({ sqlite: process.argv[2] as string });
  const shape = { blocks: 40n, every: 1n, messages: 20, payloadBytes: 48_000 };
  const { messages } = await catchUp(store, { shape, range: 1_000, queryTimeoutMs: 100 });
  await store.close();
  process.stdout.write(`${messages} messages`);
}

void main();
