import { crc32, deflateSync } from "node:zlib";
import { packGlb } from "../../../web/src/features/world/models/drawGlb";

/** Returns a black PNG of one bit a pixel. */
export function png(side: number): Buffer {
  const words = (...numbers: number[]): Buffer => Buffer.from(Uint32Array.from(numbers).buffer).swap32();
  const chunk = (type: string, data: Buffer): Buffer => {
    const body = Buffer.concat([Buffer.from(type), data]);
    return Buffer.concat([words(data.length), body, words(crc32(body))]);
  };
  return Buffer.concat([
    Buffer.from("89504e470d0a1a0a", "hex"),
    chunk("IHDR", Buffer.concat([words(side, side), Buffer.of(1, 0, 0, 0, 0)])),
    chunk("IDAT", deflateSync(Buffer.alloc(side * (Math.ceil(side / 8) + 1)))),
    chunk("IEND", Buffer.alloc(0)),
  ]);
}

interface Stack {
  readonly count?: number;
  /** Width and height of each triangle, in metres. */
  readonly size?: number;
  readonly image?: Buffer;
  /** Takes the place of parts of the file's JSON. */
  readonly json?: object;
}

/** Returns a GLB file of upright triangles, one behind the other. */
export function stack({ count = 1, size = 1, image = Buffer.alloc(0), json }: Stack = {}): Uint8Array {
  const points = Float32Array.from(
    Array.from({ length: count }, (_, at) => at / count / 4).flatMap((z) => [
      -size / 2,
      0,
      z,
      size / 2,
      0,
      z,
      0,
      size,
      z,
    ]),
  );
  const whole = {
    asset: { version: "2.0" },
    scenes: [{ nodes: [0] }],
    nodes: [{ mesh: 0 }],
    meshes: [{ primitives: [{ attributes: { POSITION: 0 }, material: 0 }] }],
    materials: [{ pbrMetallicRoughness: image.length > 0 ? { baseColorTexture: { index: 0 } } : {} }],

    textures: [{ source: 0 }],
    images: [{ bufferView: 1 }],
    buffers: [{ byteLength: points.byteLength + image.length }],
    accessors: [{ bufferView: 0, componentType: 5126, count: 3 * count, type: "VEC3", min: [0, 0, 0], max: [1, 1, 1] }],
    bufferViews: [
      { buffer: 0, byteLength: points.byteLength },
      { buffer: 0, byteOffset: points.byteLength, byteLength: image.length },
    ],
    ...json,
  };
  return packGlb(JSON.stringify(whole), Buffer.concat([Buffer.from(points.buffer), image]));
}
