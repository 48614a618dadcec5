/** A color as `0xrrggbb`. Adding `GLOW` makes it emissive, so that it is visible without lighting. */
type Paint = number;
export const GLOW = 0x1000000;
/** The GLB magic number, which is "glTF" in ASCII. */
export const MAGIC = 0x46546c67;

type Point = readonly [x: number, y: number, z: number];
const ORIGIN: Point = [0, 0, 0];

/**
 * Adds shapes to a model, with dimensions in metres. `at` is the center of a shape's base, except for a ball, where it
 * is the ball's center.
 */
export interface Pen {
  /**
   * Adds a box.
   * @param tilt Rotation in radians around the north-south axis through `at`.
   */
  box(paint: Paint, size: Point, at?: Point, tilt?: number): void;
  drum(paint: Paint, size: readonly [top: number, bottom: number, height: number], at?: Point, sides?: number): void;
  ball(paint: Paint, radius: number, at: Point): void;
  /** A roof whose ridge runs from north to south. */
  gable(paint: Paint, size: Point, at: Point): void;
}

/**
 * Revolves an outline around the vertical axis, and returns the vertices of the resulting triangles. The outline is a
 * list of radius and height pairs, from bottom to top.
 */
function lathe(outline: readonly (readonly [radius: number, y: number])[], sides: number): Point[] {
  const corner = (ring: number, side: number): Point => {
    const [radius, y] = outline[ring] ?? [0, 0];
    const angle = (Math.PI * (2 * side + 1)) / sides;
    return [radius * Math.sin(angle), y, radius * Math.cos(angle)];
  };
  return outline
    .slice(1)
    .flatMap(([upper], ring) =>
      Array.from({ length: sides }, (_, side) => [
        ...(outline[ring]?.[0] === 0 ? [] : [corner(ring, side), corner(ring, side + 1), corner(ring + 1, side + 1)]),
        ...(upper === 0 ? [] : [corner(ring, side), corner(ring + 1, side + 1), corner(ring + 1, side)]),
      ]).flat(),
    );
}

const prism = (top: number, bottom: number, height: number, sides: number): Point[] =>
  // prettier-ignore
  lathe([[0, 0], [bottom, 0], [top, height], [0, height]], sides);

/** Draws a model of coloured shapes, and returns it as a GLB file. */
export function drawGlb(draw: (pen: Pen) => void): Uint8Array {
  const groups = new Map<Paint, number[]>();
  const add = (paint: Paint, corners: readonly Point[], at = ORIGIN): void => {
    // Round coordinates so that a model has the same CID everywhere. JavaScript engines differ in the last digits of
    // `Math.sin`.
    const moved = corners.flatMap((corner) =>
      corner.map((value, axis) => Math.round(1_024 * (value + (at[axis] as number))) / 1_024 || 0),
    );
    groups.set(paint, [...(groups.get(paint) ?? []), ...moved]);
  };
  const block = ([width, height, depth]: Point): Point[] =>
    prism(Math.SQRT1_2, Math.SQRT1_2, height, 4).map(([x, y, z]) => [x * width, y, z * depth]);
  draw({
    box(paint, size, at, tilt = 0) {
      const sin = Math.sin(tilt);
      const cos = Math.cos(tilt);
      add(
        paint,
        block(size).map(([x, y, z]) => [x * cos - y * sin, x * sin + y * cos, z]),
        at,
      );
    },
    drum: (paint, size, at, sides = 12) => add(paint, prism(...size, sides), at),
    ball(paint, radius, at) {
      const outline = [-1, -0.8, -0.3, 0.3, 0.8, 1].map((y) => [radius * Math.sqrt(1 - y * y), radius * y] as const);
      add(paint, lathe(outline, 9), at);
    },
    gable: (paint, size, at) =>
      add(
        paint,
        block(size).map(([x, y, z]) => [y > 0 ? 0 : x, y, z]),
        at,
      ),
  });
  return fileOf([...groups]);
}

/** Converts an 8-bit sRGB channel to the linear color value that glTF uses. */
const linear = (byte: number): number => Number(((byte / 255) ** 2.2).toFixed(3));

function fileOf(groups: readonly (readonly [Paint, corners: number[]])[]): Uint8Array {
  const binary = new Float32Array(groups.flatMap(([, corners]) => corners));
  let before = 0;
  const json = JSON.stringify({
    asset: { version: "2.0" },
    scene: 0,
    scenes: [{ nodes: [0] }],
    nodes: [{ mesh: 0 }],
    meshes: [{ primitives: groups.map((_, at) => ({ attributes: { POSITION: at }, material: at })) }],
    materials: groups.map(([paint]) => {
      const color = [16, 8, 0].map((shift) => linear((paint >> shift) & 255));
      const pbrMetallicRoughness = { baseColorFactor: [...color, 1], metallicFactor: 0 };
      return { pbrMetallicRoughness, ...(paint >= GLOW && { emissiveFactor: color }) };
    }),
    accessors: groups.map(([, corners]) => {
      const axes = [0, 1, 2].map((axis) => corners.filter((_, at) => at % 3 === axis));
      const [min, max] = [Math.min, Math.max].map((pick) => axes.map((values) => pick(...values)));
      const byteOffset = 4 * before;
      before += corners.length;
      const shape = { componentType: 5126, type: "VEC3", min, max };
      return { bufferView: 0, byteOffset, count: corners.length / 3, ...shape };
    }),
    bufferViews: [{ buffer: 0, byteLength: binary.byteLength, byteStride: 12, target: 34962 }],
    buffers: [{ byteLength: binary.byteLength }],
  });
  return packGlb(json, new Uint8Array(binary.buffer));
}

/** Packs a glTF JSON document, which must be ASCII, and its binary buffer into a GLB file. */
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
