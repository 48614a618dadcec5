import { ZeroAddress, hexlify, randomBytes } from "ethers";
import { Store } from "../../../relayer/store/store";
import { pageBytes } from "./storageUse";

const VALIDATORS = 21;
const SAMPLES = 200n;
/** The size of a packed bridge transfer, in bytes. */
const MESSAGE_BYTES = 200;

const random = (bytes: number): string => hexlify(randomBytes(bytes));

/** Returns the average number of bytes by which one call of `write` grows a SQLite store, including its indexes. */
async function bytesOf(write: (store: Store, number: bigint) => Promise<unknown>): Promise<number> {
  const store = await Store.open({ sqlite: ":memory:" });
  const before = await pageBytes(store.engine.db);
  for (let number = 1n; number <= SAMPLES; number++) await write(store, number);
  const after = await pageBytes(store.engine.db);
  await store.close();
  return Math.round((after - before) / Number(SAMPLES));
}

/**
 * Measures what a relayer stores during a retention window on a network with 21 validators, in bytes: the certificates
 * of one batch, and one message in a lane header of its own. An acknowledgment takes about as much as a message.
 */
export async function recordSizes() {
  const signers = Array.from({ length: VALIDATORS }, () => random(20));
  const signed = <Statement>(statement: Statement) =>
    signers.map((signer) => ({ ...statement, signer, signature: random(64) }));
  const lane = { sourceChainId: 56n, sourceGateway: ZeroAddress, targetChainId: 1n, targetGateway: ZeroAddress };
  const rollup = { chainId: 56n, rollup: ZeroAddress };
  return {
    validators: VALIDATORS,
    batch: await bytesOf((store, number) =>
      store.rollup.collect(rollup, signed({ batchHash: random(32), number, epoch: 1n })),
    ),
    message: await bytesOf(async ({ blocks, attestations }, seq) => {
      const acc = random(32);
      const leaf = random(32);
      const transactionHash = random(32);
      const resAcc = random(32);
      const header = { source: 56n, sourceBlock: seq, epoch: 1n, toSeq: seq, acc, ackSeq: 0n, resAcc };
      const message = { seq, packed: random(MESSAGE_BYTES), leaf, acc, block: seq, transactionHash };
      await blocks.record(lane, { cursor: seq, messages: [message], results: [], header });
      await attestations.collect(lane, signed({ header, target: { chainId: 1n, gateway: ZeroAddress } }), 1);
    }),
  };
}
