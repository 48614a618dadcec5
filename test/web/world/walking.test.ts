import { expect } from "chai";
import { BufferAttribute, BufferGeometry, DoubleSide, Mesh, MeshBasicMaterial, Vector3 } from "three";
import { drawGlb } from "../../../web/src/features/world/models/drawGlb";
import { PARCEL, readModels } from "../../../web/src/features/world/models/readModels";
import { Walker } from "../../../web/src/features/world/view/walker";
import { Watchdog } from "../../../web/src/features/world/view/watchdog";

/** Returns a walker south of the parcel in the middle, on which a block of this height stands. */
function before(height: number, side: number): Walker {
  const bytes = drawGlb(({ box }) => box(0, [side, height, side]));
  const meshes = readModels([{ bytes }], PARCEL).map(
    ({ position }) =>
      new Mesh(
        new BufferGeometry().setAttribute("position", new BufferAttribute(position, 3)),
        new MeshBasicMaterial({ side: DoubleSide }),
      ),
  );
  const walker = new Walker(() => meshes);
  walker.arriveAt({ x: 0, y: 0 });
  return walker;
}

function walk(walker: Walker, steps: number, x: number, z: number): number[] {
  for (let count = 0; count < steps; count++) walker.step(new Vector3(x, 0, z));
  return walker.position.toArray().map((value) => Math.round(10 * value) / 10 || 0);
}

describe("Virtual world: Walker (avatar movement)", () => {
  it("stops in front of a wall even with the long steps of a slow device, and slides along it", () => {
    expect(walk(before(3, 4), 9, 0, -1.75)).to.deep.equal([0, 0, 3.8]);
    expect(walk(before(3, 16), 8, 0.5, -0.5)).to.deep.equal([4, 0, 8.5]);
  });

  it("climbs onto a low step, and drops back to the ground behind it", () => {
    const walker = before(0.4, 4);
    expect(walk(walker, 17, 0, -0.5)).to.deep.equal([0, 0.4, 0.5]);
    expect(walk(walker, 9, 0, -0.5)).to.deep.equal([0, 0, -4]);
  });

  it("can walk along the street next to a fully built parcel, and stops at the edge of the world [WORLD-7]", () => {
    expect(walk(before(32, 16), 4_000, 1, 0)).to.deep.equal([3_010, 0, 9]);
  });
});

describe("Virtual world: Watchdog (slow rendering detector)", () => {
  it("triggers after two consecutive slow frames, but not after an idle period or a hidden tab", () => {
    const watchdog = new Watchdog();
    const clock = { now: 0 };
    const frame = (ms: number, meanwhile?: () => void): boolean => {
      watchdog.recordFrame(clock.now);
      meanwhile?.();
      clock.now += ms;
      return watchdog.detectOverload(clock.now);
    };
    expect([501, 500, 501, 501, 501].map((ms) => frame(ms))).to.deep.equal([false, false, false, true, false]);
    clock.now += 60_000;
    expect(watchdog.detectOverload(clock.now)).to.equal(false);
    expect(frame(60_000, () => watchdog.reset())).to.equal(false);
  });
});
