import { Box3, Matrix3, Matrix4, Quaternion, Triangle, Vector3 } from "three";
import { MAX_BYTES, PARCEL_METRES } from "../../../../../protocol/files/scene";
import { Glb, entry, natural, type Primitive } from "./glb";
import { ContentError } from "./contentError";

/**
 * Limits that apply to a group of models as a whole. Geometry is measured on the vertices after the models have been
 * positioned and scaled.
 */
export interface Limits {
  readonly BYTES: number;
  readonly TRIANGLES: number;
  readonly NODES: number;
  /** Maximum total surface area, in square metres. */
  readonly AREA: number;
  readonly IMAGES: number;
  readonly imageSide: number;
  readonly box: Box3;
}

const NO_GLOW: readonly number[] = [0, 0, 0];

const boxOf = (half: number, bottom: number, top: number): Box3 =>
  new Box3(new Vector3(-half, bottom, -half), new Vector3(half, top, half));

export const PARCEL: Limits = {
  BYTES: MAX_BYTES.models,
  TRIANGLES: 20_000,
  NODES: 2_000,
  AREA: 8_000,
  IMAGES: 4,
  imageSide: 1_024,
  box: boxOf(PARCEL_METRES / 2, -1, 32),
};
/** Limits for a wearable model. Its origin is the top of the avatar's head. */
export const WEARABLE: Limits = {
  BYTES: 262_144,
  TRIANGLES: 2_000,
  NODES: 50,
  AREA: 10,
  IMAGES: 1,
  imageSide: 256,
  box: boxOf(0.5, -0.5, 0.5),
};
/** Limits for a parcel's model that has not been positioned and scaled yet. */
export const UNPLACED: Limits = { ...PARCEL, AREA: Infinity, box: boxOf(1e5, -1e5, 1e5) };

/**
 * A group of triangles that share a texture, a lighting mode and an opacity. Each vertex has three numbers in
 * `position`, `normal`, `color` and `glow`, and two in `uv`. `glow` is emitted light, which is added to the lit color.
 */
export interface Part<Numbers = Float32Array> extends Readonly<
  Record<"position" | "normal" | "color" | "glow" | "uv", Numbers>
> {
  readonly image: Uint8Array | undefined;
  /** True if the part is drawn in its color without lighting, because its glow outshines its base color. */
  readonly glows: boolean;
  /** `MASK` cuts out the texture's transparent pixels, and `BLEND` is translucent. Undefined if the part is opaque. */
  readonly alphaMode: string | undefined;
  /** Opacity from 0.25 to 1. It is rounded up to a quarter, which limits the number of parts. */
  readonly opacity: number;
}

export interface Placed {
  /** A GLB file. If the same array is placed several times, it counts only once toward the byte and image limits. */
  readonly bytes: Uint8Array;
  readonly place?: Matrix4;
}

/**
 * Extracts the static triangles, colors and base color textures from GLB files.
 * @throws ContentError if a file is invalid or a limit is exceeded.
 */
export function readModels(models: readonly Placed[], limits: Limits): readonly Part[] {
  const reader = new Reader(limits);
  const files = new Map<Uint8Array, Glb>();
  try {
    for (const { bytes, place = new Matrix4() } of models) {
      if (!files.has(bytes)) reader.spend("BYTES", bytes.length);
      const glb = files.get(bytes) ?? new Glb(bytes);
      files.set(bytes, glb);
      for (const root of entry(glb.json.scenes, glb.json.scene ?? 0).nodes) reader.addNode(glb, root, place);
    }
  } catch (error) {
    throw error instanceof ContentError ? error : new ContentError("NOT_GLB");
  }
  return reader.parts.map(({ position, normal, color, glow, uv, ...look }) => ({
    position: new Float32Array(position),
    normal: new Float32Array(normal),
    color: new Float32Array(color),
    glow: new Float32Array(glow),
    uv: new Float32Array(uv),
    ...look,
  }));
}

export const boundsOf = (parts: readonly Part[]): Box3 =>
  parts.reduce((box, { position }) => box.union(new Box3().setFromArray(position)), new Box3());

class Reader {
  readonly parts: Part<number[]>[] = [];
  private readonly images = new Map<object, Uint8Array>();
  private readonly spent = { BYTES: 0, TRIANGLES: 0, NODES: 0, AREA: 0, IMAGES: 0 };

  constructor(private readonly limits: Limits) {}

  spend(name: keyof Reader["spent"], amount: number): void {
    this.spent[name] += amount;
    if (this.spent[name] > this.limits[name]) throw new ContentError(name, this.limits[name]);
  }

  addNode(glb: Glb, index: number, parent: Matrix4): void {
    this.spend("NODES", 1);
    const { matrix, translation, rotation, scale, mesh, children = [] } = entry(glb.json.nodes, index);
    const own = matrix
      ? new Matrix4().fromArray(numbers(matrix, 16))
      : new Matrix4().compose(
          new Vector3().fromArray(numbers(translation ?? [0, 0, 0], 3)),
          new Quaternion().fromArray(numbers(rotation ?? [0, 0, 0, 1], 4)),
          new Vector3().fromArray(numbers(scale ?? [1, 1, 1], 3)),
        );
    own.premultiply(parent);
    if (mesh !== undefined) {
      for (const primitive of entry(glb.json.meshes, mesh).primitives) this.addPrimitive(glb, primitive, own);
    }
    for (const child of children) this.addNode(glb, child, own);
  }

  private addPrimitive(glb: Glb, { attributes, indices, material, mode = 4 }: Primitive, matrix: Matrix4): void {
    this.spend("NODES", 1);
    // Skip points, lines and strips. Only triangle lists (mode 4) are supported.
    if (mode !== 4) return;
    const { part, tint, glow } = this.materialOf(glb, material, attributes.COLOR_0 !== undefined);
    const count = Math.floor(natural(entry(glb.json.accessors, indices ?? attributes.POSITION).count) / 3);
    this.spend("TRIANGLES", count);
    const [index, normals, colors, uvs] = [indices, attributes.NORMAL, attributes.COLOR_0, attributes.TEXCOORD_0].map(
      (accessor) => (accessor === undefined ? undefined : glb.values(accessor)),
    );
    const positions = glb.values(attributes.POSITION);
    const turn = new Matrix3().getNormalMatrix(matrix);
    const triangle = new Triangle();
    const normal = new Vector3();
    const { box } = this.limits;
    // A mirroring transform flips the winding order, so swap two vertices to restore it.
    const order = matrix.determinant() < 0 ? [0, 2, 1] : [0, 1, 2];
    for (let first = 0; first < 3 * count; first += 3) {
      const corners = order.map((corner) => index?.(first + corner, 0) ?? first + corner);
      for (const [corner, point] of [triangle.a, triangle.b, triangle.c].entries()) {
        const at = corners[corner] as number;
        point.set(positions(at, 0), positions(at, 1), positions(at, 2)).applyMatrix4(matrix);
        if (!Number.isFinite(point.lengthSq()) || !box.containsPoint(point)) {
          throw new ContentError("BOX", `${2 * box.max.x} × ${2 * box.max.z} × ${box.max.y - box.min.y}`);
        }
        part.position.push(point.x, point.y, point.z);
      }
      this.spend("AREA", triangle.getArea());
      for (const at of corners) {
        if (normals) normal.set(normals(at, 0), normals(at, 1), normals(at, 2)).applyNormalMatrix(turn);
        else triangle.getNormal(normal);
        part.normal.push(normal.x, normal.y, normal.z);
        part.color.push(...tint.map((value, channel) => Math.min(1, value * (colors?.(at, channel) ?? 1))));
        part.glow.push(...glow);
        part.uv.push(uvs?.(at, 0) ?? 0, uvs?.(at, 1) ?? 0);
      }
    }
  }

  private materialOf(glb: Glb, index: number | undefined, hasVertexColors: boolean) {
    const material = index === undefined ? {} : entry(glb.json.materials, index);
    const { baseColorFactor = [1, 1, 1, 1], baseColorTexture } = material.pbrMetallicRoughness ?? {};
    // Ignore emission if there is an emissive texture, because only parts of such a material should glow.
    const emissive = numbers((material.emissiveTexture ? undefined : material.emissiveFactor) ?? NO_GLOW, 3);
    const glow = emissive.map((value) => Math.min(1, Math.max(0, value)));
    const base = numbers(baseColorFactor, 3);
    const outshines = glow.some((value) => value > 0) && base.every((value, channel) => value <= (glow[channel] ?? 0));
    const glows = outshines && baseColorTexture === undefined && !hasVertexColors;
    const source = baseColorTexture && entry(glb.json.textures, baseColorTexture.index).source;
    const image = source === undefined ? undefined : this.imageOf(glb, source);
    const alphaMode = ["MASK", "BLEND"].find((mode) => mode === material.alphaMode);
    const alpha = alphaMode === "BLEND" ? (numbers(baseColorFactor, 4)[3] ?? 1) : 1;
    const opacity = Math.min(4, Math.max(1, Math.ceil(4 * alpha))) / 4;
    let part = this.parts.find(
      (each) =>
        each.image === image && each.glows === glows && each.alphaMode === alphaMode && each.opacity === opacity,
    );
    if (part === undefined) {
      part = { position: [], normal: [], color: [], glow: [], uv: [], image, glows, alphaMode, opacity };
      this.parts.push(part);
    }
    return glows ? { part, tint: glow, glow: NO_GLOW } : { part, tint: base, glow };
  }

  private imageOf(glb: Glb, source: number): Uint8Array {
    const key = entry(glb.json.images, source);
    if (!this.images.has(key)) {
      this.spend("IMAGES", 1);
      this.images.set(key, glb.image(source, this.limits.imageSide));
    }
    return this.images.get(key) as Uint8Array;
  }
}

function numbers(list: readonly number[], length: number): number[] {
  const found = list.slice(0, length);
  if (found.length < length || !found.every(Number.isFinite)) throw new ContentError("NOT_GLB");
  return found;
}
