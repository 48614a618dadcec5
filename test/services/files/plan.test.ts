import { expect } from "chai";
import * as fc from "fast-check";
import { blocksOf, fileIdOf } from "../../../protocol/files/blocks";
import { Bans } from "../../../services/files/pinning/bans";
import { Plan } from "../../../services/files/pinning/plan";
import { PRIORITY, type Want } from "../../../services/files/pinning/want";
import type { Bucket } from "../../../services/files/store/bucket";
import { FileStore } from "../../../services/files/store/fileStore";

const LEAF = Buffer.alloc(2 ** 20, 1);
/** The last three files share their first block, and the last has it twice. */
const FILES = [[Buffer.from("a")], [Buffer.from("b")], [LEAF], [LEAF, Buffer.from("a")], [LEAF, LEAF]].map((parts) => {
  const bytes = Buffer.concat(parts);
  return { ...fileIdOf(bytes), blocks: blocksOf(bytes) };
});
const BLOCKS = FILES.flatMap(({ blocks }) => blocks);

function memoryBucket(): Bucket {
  const objects = new Map<string, Buffer>();
  return {
    list: async () => [],
    sizeOf: async (path) => objects.get(path)?.length,
    get: async (path) => objects.get(path),
    put: async (path, bytes) => void objects.set(path, bytes as Buffer),
    delete: async (path) => void objects.delete(path),
  };
}

const change = fc.oneof(
  fc.record({ block: fc.constantFrom(...BLOCKS), isStored: fc.boolean() }),
  fc.record({
    account: fc.constantFrom("ann", "bob"),
    listed: fc.array(fc.tuple(fc.constantFrom(...FILES), fc.constantFrom(1, 2, 3.25, 3.5)), { maxLength: 3 }),
  }),
);

describe("Plan", () => {
  it("ranks the blocks as a plan from scratch would, after any changes", async () => {
    const property = fc.asyncProperty(
      fc.array(fc.array(change, { maxLength: 4 }), { size: "medium" }),
      async (rounds) => {
        const wants = new Map<string, readonly Want[]>();
        const store = new FileStore(memoryBucket(), (cid) => plan.blockChanged(cid));
        const plan: Plan = new Plan({
          store,
          bans: new Bans([]),
          named: async (namer) => ({ wants: ("account" in namer && wants.get(namer.account)) || [], banned: [] }),
        });
        for (const changes of rounds) {
          for (const each of changes) {
            if ("block" in each) {
              await (each.isStored ? store.put([each.block]) : store.delete([each.block.cid]));
              continue;
            }
            const namedBy = { account: each.account };
            wants.set(
              each.account,
              each.listed.map(([{ cid, size }, priority]) => ({ cid, size, priority, namedBy })),
            );
            plan.namerChanged(namedBy);
          }
          await plan.update();

          const all = [...wants.values()].flat();
          const blocksIn = ({ cid }: Want) =>
            FILES.find((file) => file.cid === cid)?.blocks.map((block) => block.cid) ?? [];
          const isPresent = (want: Want): boolean => blocksIn(want).every((cid) => store.sizes.has(cid));
          const expected = (block: string): number => {
            const holders = all.filter((want) => isPresent(want) && blocksIn(want).includes(block));
            return Math.min(PRIORITY.unwanted, ...holders.map(({ priority }) => priority));
          };
          const order = [...plan.order.worseThan(PRIORITY.own)];
          expect(order).to.have.members([...store.sizes.keys()]);
          expect(order.map((block) => plan.order.priorityOf(block))).to.deep.equal(
            order.map(expected).sort().reverse(),
          );
          expect(order.map((block) => plan.order.priorityOf(block))).to.deep.equal(order.map(expected));
          const missing = new Set(all.filter((want) => !isPresent(want)).map(({ cid }) => cid));
          expect(plan.missing().map(({ cid }) => cid)).to.have.members([...missing]);
        }
      },
    );
    await fc.assert(property, { numRuns: 60 });
  });
});
