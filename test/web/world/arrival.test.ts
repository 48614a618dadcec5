import { expect } from "chai";
import { PITCH_METRES } from "../../../protocol/files/scene";
import type { Pose } from "../../../protocol/nostr/nostr";
import { freePlace } from "../../../web/src/features/world/talk/arrival";

describe("Virtual world: freePlace", () => {
  it("gives each visitor who arrives at a parcel a different position, until its 13 arrival positions are taken", () => {
    const middle = 3 * PITCH_METRES;
    const at = (east: number): Pose => [middle + east, 0, 9, 0];
    expect(freePlace(at(0), [at(2)])).to.equal(undefined);
    const standing = [at(0)];
    for (
      let east = freePlace(at(0), standing);
      east !== undefined && standing.length < 99;
      east = freePlace(at(0), standing)
    ) {
      standing.push(at(east));
    }
    expect(new Set(standing.map(([x]) => x)).size)
      .to.equal(standing.length)
      .and.equal(13);
    for (const [x] of standing) expect(Math.abs(x - middle)).to.be.below(PITCH_METRES / 2);
  });
});
