import { expect } from "chai";
import { importModel } from "../../../web/src/features/world/models/importModel";
import { PARCEL, readModels } from "../../../web/src/features/world/models/readModels";
import { png, stack } from "../../support/world/models";

const fileOf = (name: string, bytes: Uint8Array | string): File => new File([Buffer.from(bytes)], name);
const IMAGE = png(8);
const textured = (uri: string, more = {}): Uint8Array => stack({ image: IMAGE, json: { images: [{ uri }], ...more } });

/** Returns the JSON and the binary chunk of a GLB file. */
function chunksOf(glb: Uint8Array): [object, Buffer] {
  const bytes = Buffer.from(glb);
  const length = bytes.readUInt32LE(12);
  return [JSON.parse(bytes.subarray(20, 20 + length).toString()), bytes.subarray(28 + length)];
}

async function imported(...files: File[]) {
  const { bytes, notice } = await importModel(files, PARCEL);
  return { parts: readModels([{ bytes }], PARCEL), notice };
}
const failureOf = (...files: File[]): Promise<string> =>
  importModel(files, PARCEL).then(
    () => "accepted",
    ({ code, message }) => `${code}: ${message}`,
  );

describe("Virtual world: importModel", () => {
  const embedded = stack({ image: IMAGE });
  const expected = { parts: readModels([{ bytes: embedded }], PARCEL), notice: undefined };

  it("leaves a suitable GLB file unchanged", async () => {
    expect(await importModel([fileOf("a.GLB", embedded)], PARCEL)).to.deep.equal({
      bytes: embedded,
      notice: undefined,
    });
  });

  for (const uri of [
    "Textures/color map.png",
    "Textures/color%20map.png",
    "..\\Textures\\Color Map.PNG",
    "https://a.example/color map.png",
  ]) {
    it(`embeds the image referenced as ${uri} from the files that the user selected`, async () => {
      expect(await imported(fileOf("color map.png", IMAGE), fileOf("a.glb", textured(uri)))).to.deep.equal(expected);
    });
  }

  it("reads a glTF file in UTF-16, and says to save it as UTF-8 if a file's name does not decode", async () => {
    const [json, binary] = chunksOf(embedded);
    const text = JSON.stringify({ ...json, buffers: [{ uri: "café.bin", byteLength: binary.length }] });
    const buffer = fileOf("café.bin", binary);
    expect(await imported(fileOf("a.gltf", Buffer.from(`\ufeff${text}`, "utf16le")), buffer)).to.deep.equal(expected);
    for (const encoding of ["latin1", "utf16le"] as const) {
      expect(await failureOf(fileOf("a.gltf", Buffer.from(text, encoding)), buffer)).to.match(/^NOT_UTF8/);
    }
  });

  it("accepts a glTF file with a separate buffer file or with data URIs", async () => {
    const [json, binary] = chunksOf(embedded);
    const gltf = (uri: string) =>
      fileOf("a.gltf", JSON.stringify({ ...json, buffers: [{ uri, byteLength: binary.length }] }));
    expect(await imported(gltf("a.bin"), fileOf("a.bin", binary))).to.deep.equal(expected);
    expect(await imported(gltf(`data:application/octet-stream;base64,${binary.toString("base64")}`))).to.deep.equal(
      expected,
    );
    expect(await failureOf(gltf("a.bin"))).to.match(/^MODEL_INCOMPLETE.*a\.bin/);
  });

  it("accepts a model whose animations exceed the JSON size limit, and warns that animations are not rendered", async () => {
    const animation = {
      channels: [{ sampler: 0, target: { node: 0, path: "scale" } }],
      samplers: [{ input: 0, output: 0 }],
    };
    const bytes = stack({ image: IMAGE, json: { animations: Array.from({ length: 4_000 }, () => animation) } });
    expect(() => readModels([{ bytes }], PARCEL))
      .to.throw()
      .with.property("code", "JSON");
    const { parts, notice } = await imported(fileOf("a.glb", bytes));
    expect(parts).to.deep.equal(expected.parts);
    expect(notice).to.contain("animations");
  });

  it("lists every glTF feature that is not rendered, including unknown extensions", async () => {
    const json = {
      extensionsUsed: ["VENDOR_fur"],
      materials: [
        { normalTexture: { index: 0 }, pbrMetallicRoughness: { baseColorTexture: { index: 0, texCoord: 1 } } },
      ],
      meshes: [{ primitives: [{ attributes: { POSITION: 0 }, mode: 1 }] }],
    };
    const { notice } = await imported(fileOf("a.glb", stack({ image: IMAGE, json })));
    for (const feature of ["VENDOR_fur", "lines", "texture maps", "UV maps"]) expect(notice).to.contain(feature);
  });

  const material = (fields: object) => ({ materials: [fields] });
  for (const [feature, json] of [
    ["metallic", material({ pbrMetallicRoughness: { metallicFactor: 0.9 } })],
    ["opacity", material({ alphaMode: "BLEND", pbrMetallicRoughness: { baseColorFactor: [1, 1, 1, 0.1] } })],
    ["cutoff", material({ alphaMode: "MASK", alphaCutoff: 0.9 })],
    ["texture maps", material({ emissiveFactor: [1, 1, 1], emissiveTexture: { index: 0 } })],
    ["KHR_materials_emissive_strength", { extensionsUsed: ["KHR_materials_emissive_strength"] }],
    ["pixelated", { textures: [{ source: 0, sampler: 0 }], samplers: [{ magFilter: 9_728 }] }],
    ["scenes", { scenes: [{ nodes: [0] }, { nodes: [0] }] }],
    ["VENDOR_11", { extensionsUsed: Array.from({ length: 12 }, (_, at) => `VENDOR_${at}`) }],
    [
      "vertex colors",
      {
        ...material({ alphaMode: "BLEND" }),
        meshes: [{ primitives: [{ attributes: { POSITION: 0, COLOR_0: 0 }, material: 0 }] }],
        accessors: [{ bufferView: 0, componentType: 5_126, count: 0, type: "VEC4" }],
      },
    ],
  ] as const) {
    it(`names "${feature}" in its notice if the model uses that feature`, async () => {
      expect((await imported(fileOf("a.glb", stack({ image: IMAGE, json })))).notice).to.contain(feature);
    });
  }

  it("rejects missing textures, wrong file types, required extensions and oversized models with specific error codes", async () => {
    const model = fileOf("a.glb", embedded);
    expect(await failureOf(fileOf("a.glb", textured("Textures/colormap.png")))).to.match(
      /^MODEL_INCOMPLETE.*colormap\.png/,
    );
    for (const files of [[], [fileOf("a.fbx", "")], [model, model]]) {
      expect(await failureOf(...files)).to.match(/^NOT_ONE_MODEL/);
    }
    for (const text of ["", "<html>", "null"]) expect(await failureOf(fileOf("a.glb", text))).to.match(/^NOT_GLB/);
    const compressed = stack({ json: { extensionsRequired: ["KHR_draco_mesh_compression"] } });
    expect(await failureOf(fileOf("a.glb", compressed))).to.match(/^EXTENSION/);
    expect(await failureOf(fileOf("a.glb", stack({ count: 120_000 })))).to.match(/^BYTES/);
  });
});

describe("Virtual world: transparent materials in readModels", () => {
  const alphaOf = (material: object) =>
    readModels([{ bytes: stack({ image: IMAGE, json: { materials: [material] } }) }], PARCEL).map(
      ({ alphaMode, opacity }) => [alphaMode, opacity],
    );
  const withAlpha = (alpha: unknown) => ({ pbrMetallicRoughness: { baseColorFactor: [1, 1, 1, alpha] } });

  it("keeps a material's alpha mode, and clamps its opacity so that it is never invisible", () => {
    expect(alphaOf({ alphaMode: "MASK" })).to.deep.equal([["MASK", 1]]);
    expect(alphaOf({ alphaMode: "BLEND", ...withAlpha(0.5) })).to.deep.equal([["BLEND", 0.5]]);
    expect(alphaOf({ alphaMode: "BLEND", ...withAlpha(-3) })).to.deep.equal([["BLEND", 0.25]]);
    expect(alphaOf({ alphaMode: "BLEND", ...withAlpha(9) })).to.deep.equal([["BLEND", 1]]);
    expect(alphaOf({ alphaMode: "other", ...withAlpha(0.5) })).to.deep.equal([[undefined, 1]]);
  });
});
