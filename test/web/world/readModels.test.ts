import { expect } from "chai";
import { Matrix4 } from "three";
import { packGlb } from "../../../web/src/features/world/models/drawGlb";
import { KIT } from "../../../web/src/features/world/models/kit";
import { PARCEL, WEARABLE, boundsOf, readModels, type Placed } from "../../../web/src/features/world/models/readModels";
import { ContentError } from "../../../web/src/features/world/models/contentError";
import { operationCount } from "../../support/operationCount";
import { Random } from "../../support/random";
import { png, stack } from "../../support/world/models";

/** Returns the code of the refusal, or the number of triangles. */
function outcome(models: readonly Placed[], limits = PARCEL): string | number {
  try {
    return readModels(models, limits).reduce((sum, { position }) => sum + position.length / 9, 0);
  } catch (error) {
    expect(error).to.be.instanceOf(ContentError);
    return (error as ContentError).code;
  }
}

const times = <Value>(length: number, make: (at: number) => Value): Value[] =>
  Array.from({ length }, (_, at) => make(at));
const accessor = (count: number, more = {}) => ({
  accessors: [{ bufferView: 0, componentType: 5126, type: "VEC3", count, ...more }],
});
/** The start of a JPEG: a comment, and a frame of these sides. */
const jpeg = (side: number): Buffer =>
  Buffer.from([0xff, 0xd8, 0xff, 0xfe, 0, 4, 1, 2, 0xff, 0xc0, 0, 11, 8, side >> 8, side & 255, 0, 16, 1, 1, 0x11, 0]);

describe("readModels: emissive materials", () => {
  /** Returns how the first vertex is drawn. */
  function lookOf(baseColor: readonly number[], emissiveFactor: readonly number[], more = {}) {
    const materials = [{ pbrMetallicRoughness: { baseColorFactor: [...baseColor, 1], ...more }, emissiveFactor }];
    const [part] = readModels([{ bytes: stack({ image: png(8), json: { materials } }) }], PARCEL);
    const first = (values: Float32Array = new Float32Array()) =>
      Array.from(values.subarray(0, 3), (value) => +value.toFixed(3));
    return { color: first(part?.color), glow: first(part?.glow), isLit: !part?.glows };
  }

  for (const [name, color, glow, more] of [
    ["a red material with a faint glow", [0.9, 0.2, 0.2], [0.02, 0.02, 0.02], {}],
    ["a red material with a strong blue glow", [0.9, 0, 0], [0, 0, 1], {}],
    ["a textured material with a full glow", [1, 1, 1], [1, 1, 1], { baseColorTexture: { index: 0 } }],
  ] as const) {
    it(`keeps both the base color and the glow of ${name}`, () => {
      expect(lookOf(color, glow, more)).to.deep.equal({ color, glow, isLit: true });
    });
  }

  it("draws a material in its glow, without lighting, if that outshines its base color", () => {
    expect(lookOf([0.1, 0, 0], [1, 0.5, 0])).to.deep.equal({ color: [1, 0.5, 0], glow: [0, 0, 0], isLit: false });
  });
});

describe("readModels", () => {
  const cases: Readonly<Record<string, readonly [Parameters<typeof stack>[0], string | number]>> = {
    "20,000 triangles": [{ count: 20_000, size: 0.5 }, 20_000],
    "20,001 triangles": [{ count: 20_001, size: 0.5 }, "TRIANGLES"],
    "a PNG of 1,024 × 1,024 pixels": [{ image: png(1_024) }, 1],
    "a PNG of 16,384 × 16,384 pixels": [{ image: png(16_384) }, "IMAGE"],
    "a JPEG that is 1,024 pixels high": [{ image: jpeg(1_024) }, 1],
    "a JPEG that is 1,025 pixels high": [{ image: jpeg(1_025) }, "IMAGE"],
    "a JPEG whose frame header has a height of 0": [{ image: jpeg(0) }, "IMAGE"],
    "an SVG image": [{ image: Buffer.from("<svg onload='alert(1)'></svg>") }, "IMAGE"],
    "an image on another server": [{ json: { images: [{ uri: "http://127.0.0.1:9/seen.png" }] } }, "OUTSIDE_FILE"],
    "a required glTF extension": [{ json: { extensionsRequired: ["KHR_draco_mesh_compression"] } }, "EXTENSION"],
    "5,000 instances of a 10,000-triangle mesh": [
      { count: 10_000, size: 0.1, json: { scenes: [{ nodes: times(5_000, () => 0) }] } },
      "TRIANGLES",
    ],
    "30 million zero-filled vertices that have no buffer view": [
      { json: accessor(3e7, { bufferView: undefined }) },
      "TRIANGLES",
    ],
    "10,000 wall-sized triangles": [{ count: 10_000, size: 16 }, "AREA"],
    "vertices outside the parcel's bounding box": [{ size: 100 }, "BOX"],
    "a node scaled to extend into neighboring parcels": [{ json: { nodes: [{ mesh: 0, scale: [100, 1, 1] }] } }, "BOX"],
    "a node that contains itself": [{ json: { nodes: [{ children: [0] }] } }, "NODES"],
    "2⁴⁰ paths through a node graph that is 40 levels deep": [
      { json: { nodes: times(41, (at) => ({ children: at < 40 ? [at + 1, at + 1] : [] })) } },
      "NODES",
    ],
    "an array instead of a number as a byte offset": [
      { json: { bufferViews: [{ byteOffset: [[]], byteLength: 36 }] } },
      "NOT_GLB",
    ],
    "an array instead of a number as a vertex count": [{ json: accessor(3, { count: [3] }) }, "NOT_GLB"],
    "a negative vertex count": [{ json: accessor(-3e9) }, "NOT_GLB"],
    "more vertices than its buffer holds": [{ json: accessor(6) }, "NOT_GLB"],
  };
  for (const [name, [model, expected]] of Object.entries(cases)) {
    it(`${typeof expected === "number" ? "accepts" : `reports the error ${expected} for`} a model with ${name} [WORLD-5]`, () =>
      expect(outcome([{ bytes: stack(model) }])).to.equal(expected));
  }

  it("applies the triangle, bounds and image limits to a parcel's models combined, and counts a reused file's image once [WORLD-5]", () => {
    const half = { bytes: stack({ count: 10_001, size: 0.1 }) };
    const textured = { bytes: stack({ image: png(8) }) };
    expect(outcome([half, half])).to.equal("TRIANGLES");
    expect(outcome([{ ...textured, place: new Matrix4().makeTranslation(7.6, 0, 0) }])).to.equal("BOX");
    expect(outcome(times(5, () => textured))).to.equal(5);
    expect(outcome(times(5, () => ({ bytes: textured.bytes.slice() })))).to.equal("IMAGES");
  });

  it("applies stricter bounds, triangle, image and file size limits to a wearable item than to a parcel", () => {
    const worn = (model: Parameters<typeof stack>[0]) => outcome([{ bytes: stack({ size: 0.1, ...model }) }], WEARABLE);
    const models = [{}, { size: 0.6 }, { count: 2_001, size: 0.01 }, { image: png(257) }, { count: 8_000 }];
    expect(models.map(worn)).to.deep.equal([1, "BOX", "TRIANGLES", "IMAGE", "BYTES"]);
  });

  it("accepts every model of the built-in building kit", () => {
    for (const [name, bytes] of Object.entries(KIT)) expect(outcome([{ bytes }]), name).to.be.within(10, 1_000);
  });

  it("never accepts a fuzzed GLB file that has too many triangles or a vertex outside the parcel [WORLD-5]", () => {
    const random = new Random(1);
    const originals = [KIT.lamp, KIT.wall, stack({ image: png(8), size: 4 })];
    const values = [-1, 0, 1, 0.5, 3, 1e9, 2 ** 53, -1e308, 1e308, null, "7", "__proto__", [], {}, [0, 0, 0, 0], true];
    let accepted = 0;
    const rounds = operationCount(5_000);
    for (let round = 0; round < rounds; round++) {
      const file = Buffer.from(originals[random.below(originals.length)] as Uint8Array);
      const end = 20 + file.readUInt32LE(12);
      const slots: (readonly [Record<string, unknown>, string])[] = [];
      const json: unknown = JSON.parse(`${file.subarray(20, end)}`, function (key, value: unknown) {
        slots.push([this as Record<string, unknown>, key]);
        return value;
      });
      for (let left = random.below(3); left >= 0; left--) {
        const [owner, key] = slots[random.below(slots.length)] as (typeof slots)[number];
        owner[key] = structuredClone(values[random.below(values.length)]);
      }
      const model = [{ bytes: packGlb(JSON.stringify(json), file.subarray(end + 8)) }];
      const triangles = outcome(model);
      if (typeof triangles === "string" || triangles === 0) continue;
      accepted++;
      expect(triangles).to.be.at.most(PARCEL.TRIANGLES);
      expect(PARCEL.box.containsBox(boundsOf(readModels(model, PARCEL))), JSON.stringify(json)).to.equal(true);
    }
    expect(accepted).to.be.within(rounds / 10, (9 * rounds) / 10);
  });
});
