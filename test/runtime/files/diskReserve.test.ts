import { join } from "node:path";
import { expect } from "chai";
import { DiskReserve, measureDisk } from "../../../runtime/files/diskReserve";
import { temporaryFolder } from "../../support/temporaryFolder";

const GB = 1_000_000_000;

describe("DiskReserve", () => {
  for (const [disk, size, sequencerBytes, reserve] of [
    ["a large disk", 100 * GB, 0, 3 * GB],
    ["a disk with a sequencer's checkpoints", 100 * GB, 9 * GB, 12 * GB],
    ["a small disk", 4 * GB, 9 * GB, GB],
  ] as const) {
    it(`allows exactly the free space above the reserve of ${disk}`, async () => {
      const measured = new DiskReserve("", { sequencerBytes }, async () => ({ size, free: reserve + 500 }));
      expect([await measured.allows(500), await measured.allows(501)]).to.deep.equal([true, false]);
    });
  }

  it("allows everything on a file system that reports no size", async () => {
    expect(await new DiskReserve("", {}, async () => ({ size: 0, free: 0 })).allows(GB)).to.equal(true);
  });

  it("measures the real disk of a folder that does not exist yet", async () => {
    const folder = join(temporaryFolder("reserve-"), "later", "files");
    const { size } = await measureDisk(folder);
    expect(await new DiskReserve(folder, {}).allows(size)).to.equal(false);
  });
});
