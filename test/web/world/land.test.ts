import { computed } from "@preact/signals";
import { expect } from "chai";
import { fileIdOf } from "../../../protocol/files/blocks";
import { around, isClaimable, parseCell } from "../../../web/src/features/world/land/grid";
import { Land } from "../../../web/src/features/world/land/land";
import { KIT } from "../../../web/src/features/world/models/kit";
import { until } from "../../support/until";
import { stack } from "../../support/world/models";
import { StaticFileServer } from "../../support/world/staticFileServer";

describe("Virtual world: Land (parcel loader)", () => {
  let host: StaticFileServer;
  let land: Land;
  beforeEach(async () => {
    host = await StaticFileServer.start();
  });
  afterEach(() => {
    land?.close();
    host.stop();
  });

  /** Each parcel's reason to be empty, or else if it has triangles. */
  const states = () =>
    Object.fromEntries(
      [...land.contents.value].map(([key, { problem, parts }]) => [key, problem?.code ?? parts?.length !== 0]),
    );
  /** Checks again only after a signal has changed, as a page does. */
  const untilShown = (condition: string, check: () => boolean) => {
    const isMet = computed(check);
    return until(condition, () => isMet.value);
  };

  it("leaves a parcel with invalid content empty with an error code, and still loads the other parcels [WORLD-6]", async () => {
    const oak = host.pin(KIT.oak);
    host.build(0, 1, [{ ...oak, size: oak.size + 1 }]);
    host.build(1, 0, [host.pin(stack({ size: 100 }))]);
    host.build(-1, 0, [fileIdOf(KIT.pond)]);
    host.build(0, -1, [oak], { scene: host.pin(Buffer.from("<script>")) });
    host.build(1, 1, [oak], { isBlocked: true });
    host.build(1, -1, [{ ...oak, size: 2 ** 22 }, oak]);
    host.build(2, 2, [oak]);
    land = new Land([host.origin], { x: 0, y: 0 });
    await untilShown("all seven parcels are loaded", () => land.contents.value.size === 7);
    expect(states()).to.deep.equal({
      "0,1": "WRONG_SIZE",
      "1,0": "BOX",
      "-1,0": "FILE_MISSING",
      "0,-1": "NOT_A_SCENE",
      "1,1": "BLOCKED",
      "1,-1": "BYTES",
      "2,2": true,
    });
    // A builder uploads after its transaction.
    host.pin(KIT.pond);
    await untilShown("the parcel with the late file is loaded", () => states()["-1,0"] === true);
  });

  it("loads the nearest 5 × 5 parcels starting with the closest, downloads a shared model once, and unloads distant parcels [WORLD-8]", async () => {
    const oak = host.pin(KIT.oak);
    for (const { x, y } of around({ x: 20, y: 0 }, 8)) host.build(x, y, [oak]);
    land = new Land([host.origin], { x: 20, y: 0 });
    await untilShown("25 parcels are loaded", () => land.contents.value.size === 25);
    expect(host.asked.slice(1, 4)).to.include(`/ipfs/${host.parcels.get("20,0")?.scene?.cid}`);
    land.moveTo({ x: 21, y: 0 });
    await untilShown(
      "the parcels around the new position are loaded",
      () => land.contents.value.size === 25 && land.contents.value.has("23,2"),
    );
    expect([...land.contents.value.keys()]).to.have.members(around({ x: 21, y: 0 }, 2).map(({ x, y }) => `${x},${y}`));
    expect(host.asked.filter((path) => path.startsWith("/ipfs/"))).to.have.lengthOf(25 + 5 + 1);
  });

  it("does not download an encrypted model, and shows it once its decrypted content is provided", async () => {
    const locked = fileIdOf(Buffer.from("sealed"));
    host.build(1, 0, [{ ...locked, lock: { item: "7", keyServer: "ab".repeat(32) } }]);
    land = new Land([host.origin], { x: 1, y: 0 });
    await untilShown("the parcel's locked model is listed", () => land.contents.value.get("1,0")?.locked?.length === 1);
    land.given.set(`${locked.cid} ${locked.size}`, KIT.oak);
    land.reload({ x: 1, y: 0 });
    await untilShown("the opened model is loaded", () => states()["1,0"] === true);
    expect(land.contents.value.get("1,0")?.locked).to.deep.equal([]);
    expect(host.asked).not.to.include(`/ipfs/${locked.cid}`);
  });

  it("offers only unclaimed parcels next to claimed land, and clamps a link's coordinates to the world's bounds", () => {
    host.build(1, 0, []);
    const offered = around({ x: 0, y: 0 }, 3).filter((cell) => isClaimable(host.parcels, cell));
    expect(offered.map(({ x, y }) => `${x},${y}`)).to.have.members(["-1,0", "0,1", "0,-1", "1,1", "1,-1", "2,0"]);
    expect(["-3,999", "1e9,NaN"].map(parseCell)).to.deep.equal([
      { x: -3, y: 150 },
      { x: 0, y: 0 },
    ]);
  });
});
