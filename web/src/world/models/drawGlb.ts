import { Box3, BoxGeometry, Color, CylinderGeometry, IcosahedronGeometry, type BufferGeometry } from "three";
import { MAGIC } from "./glb";

/** A colour as `0xrrggbb`; with `GLOW` added it needs no light. */
type Paint = number;
export const GLOW = 0x1000000;

type At = readonly [x: number, y: number, z: number];

/** Adds shapes to a model, in metres. Each stands on `at`, but a ball has its centre there. */
export interface Pen {
  box(paint: Paint, size: At, at?: At): BufferGeometry;
  drum(paint: Paint, size: readonly [top: number, bottom: number, height: number], at?: At, sides?: number): BufferGeometry;
  ball(paint: Paint, radius: number, at: At): BufferGeometry;
  /** A roof whose ridge runs from north to south. */
  gable(paint: Paint, size: At, at: At): BufferGeometry;
}

/** Draws a model of coloured shapes, and returns it as a GLB file. */
export function drawGlb(draw: (pen: Pen) => void): Uint8Array {
  const shapes: { readonly paint: Paint; readonly geometry: BufferGeometry }[] = [];
  const add = (paint: Paint, geometry: BufferGeometry, [x, y, z]: At = [0, 0, 0], lift = 0): BufferGeometry => {
    shapes.push({ paint, geometry });
    return geometry.translate(x, y + lift, z);
  };
  draw({
    box: (paint, size, at) => add(paint, new BoxGeometry(...size), at, size[1] / 2),
    drum: (paint, size, at, sides = 12) =>
      add(paint, new CylinderGeometry(...size, sides).rotateY(Math.PI / sides), at, size[2] / 2),
    ball: (paint, radius, at) => add(paint, new IcosahedronGeometry(radius, 1), at),
    gable: (paint, [width, height, depth], at) => {
      const prism = new CylinderGeometry(1, 1, depth, 3).rotateX(-Math.PI / 2);
      return add(paint, prism.translate(0, 0.5, 0).scale(width / Math.sqrt(3), height / 1.5, 1), at);
    },
  });
  const paints = [...new Set(shapes.map(({ paint }) => paint))];
  const cornersOf = ({ geometry }: (typeof shapes)[number]): number[] =>
    Array.from((geometry.index ? geometry.toNonIndexed() : geometry).getAttribute("position").array, (value) =>
      // Engines differ in the last digits of a sine, and a model should have one CID.
      Math.round(value * 1_024) / 1_024 || 0,
    );
  return fileOf(paints.map((paint) => [paint, shapes.filter((each) => each.paint === paint).flatMap(cornersOf)]));
}

function fileOf(groups: readonly (readonly [Paint, corners: number[]])[]): Uint8Array {
  const binary = new Float32Array(groups.flatMap(([, corners]) => corners));
  let before = 0;
  const json = JSON.stringify({
    ...{ asset: { version: "2.0" }, scene: 0, scenes: [{ nodes: [0] }], nodes: [{ mesh: 0 }] },
    meshes: [{ primitives: groups.map((_, at) => ({ attributes: { POSITION: at }, material: at })) }],
    materials: groups.map(([paint]) => {
      const color = new Color(paint % GLOW).toArray().map((value) => Number(value.toFixed(3)));
      const pbrMetallicRoughness = { baseColorFactor: [...color, 1], metallicFactor: 0 };
      return { pbrMetallicRoughness, ...(paint >= GLOW && { emissiveFactor: color }) };
    }),
    accessors: groups.map(([, corners]) => {
      const { min, max } = new Box3().setFromArray(corners);
      const byteOffset = 4 * ((before += corners.length) - corners.length);
      const shape = { componentType: 5126, type: "VEC3", min: min.toArray(), max: max.toArray() };
      return { bufferView: 0, byteOffset, count: corners.length / 3, ...shape };
    }),
    bufferViews: [{ buffer: 0, byteLength: binary.byteLength, byteStride: 12, target: 34962 }],
    buffers: [{ byteLength: binary.byteLength }],
  });
  return packGlb(json, new Uint8Array(binary.buffer));
}

/** Joins a glTF's JSON, in ASCII, and its buffer. */
export function packGlb(json: string, binary: Uint8Array): Uint8Array {
  const [text, rest] = [json.length, binary.length].map((length) => 4 * Math.ceil(length / 4)) as [number, number];
  const file = new Uint8Array(28 + text + rest);
  const words = new Uint32Array(file.buffer);
  words.set([MAGIC, 2, file.length, text, 0x4e4f534a]);
  file.set(new TextEncoder().encode(json.padEnd(text)), 20);
  words.set([rest, 0x4e4942], 5 + text / 4);
  file.set(binary, 28 + text);
  return file;
}
