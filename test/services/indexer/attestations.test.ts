import { expect } from "chai";
import type { EASAbi } from "../../../protocol/abi/eas";
import { createLog } from "../../../runtime/log/log";
import { readAttestations } from "../../../services/indexer/apps/eas/attestations";
import type { ChainSource } from "../../../services/indexer/chainSource";
import { Changes } from "../../../services/indexer/changes";
import type { OccurrenceOf } from "../../../services/indexer/handlers/handler";
import { EAS_HANDLERS } from "../../../services/indexer/apps/eas/easHandlers";
import { EAS_APP } from "../../../services/indexer/apps/eas/app";
import { IndexerStore } from "../../../services/indexer/indexerStore";

describe("Indexer: readAttestations", () => {
  it("retries an EAS attestation that it failed to read before it reads 40 newer attestations", async () => {
    const store = await IndexerStore.open({ sqlite: ":memory:" }, "", () => undefined, [EAS_APP]);
    const asked = [] as string[];
    const log = createLog({ operator: "test", level: "error" }, process.stdout);
    const home = {
      config: { external: { EAS: { address: "" } } },
      reader: { finalized: async () => undefined },
      views: () => (_name: string, uid: string) => {
        asked.push(uid);
        return Promise.reject(new Error("no answer"));
      },
    } as unknown as ChainSource;
    /** Indexes attestations at a second, and reads once. */
    const step = async (now: number, uids: readonly string[]): Promise<void> => {
      const changes = new Changes();
      for (const key of uids) {
        EAS_HANDLERS.Attested?.({ changes, key, now, subjects: [], text: () => key } as unknown as OccurrenceOf<
          EASAbi,
          "Attested"
        >);
      }
      await changes.write(store);
      await readAttestations(home, { store, log, clock: { now: () => 1_000 * now } }, new AbortController().signal);
    };
    await step(10, ["honest"]);
    await step(
      12,
      Array.from({ length: 40 }, (_, count) => `later ${count}`),
    );
    await store.close();
    expect(asked.slice(0, 2)).to.deep.equal(["honest", "honest"]);
  });
});
