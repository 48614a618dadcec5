import { MAGIC } from "./drawGlb";
import { ContentError } from "./contentError";

/*
 * Parses the binary glTF 2.0 container (GLB), with only the features that static models need. This code never follows a
 * URI or runs an extension.
 */

export const MAX_JSON_BYTES = 262_144;

export interface Primitive {
  readonly attributes: Readonly<Partial<Record<"POSITION" | "NORMAL" | "COLOR_0" | "TEXCOORD_0", number>>>;
  readonly indices?: number;
  readonly material?: number;
  readonly mode?: number;
}

/**
 * The structure of a valid glTF document. An untrusted file may not match it, so any access to these fields can throw.
 */
interface Gltf {
  readonly extensionsRequired?: readonly string[];
  readonly scene?: number;
  readonly scenes: readonly { readonly nodes: readonly number[] }[];
  readonly nodes: readonly (Partial<Record<"matrix" | "translation" | "rotation" | "scale" | "children", number[]>> & {
    readonly mesh?: number;
  })[];
  readonly meshes: readonly { readonly primitives: readonly Primitive[] }[];
  readonly materials: readonly {
    readonly alphaMode?: string;
    readonly emissiveFactor?: readonly number[];
    readonly emissiveTexture?: object;
    readonly pbrMetallicRoughness?: { baseColorFactor?: readonly number[]; baseColorTexture?: { index: number } };
  }[];
  readonly textures: readonly { readonly source?: number }[];
  readonly images?: readonly { readonly uri?: string; readonly bufferView: number }[];
  readonly buffers?: readonly { readonly uri?: string }[];
  readonly bufferViews: readonly { byteOffset?: number; byteLength: number; byteStride?: number }[];
  readonly accessors: readonly {
    readonly bufferView: number;
    readonly byteOffset?: number;
    readonly componentType: number;
    readonly normalized?: boolean;
    readonly type: string;
    readonly count: number;
  }[];
}

/** Returns one component of an accessor's element. */
export type Values = (element: number, component: number) => number;

/** For each glTF component type: the `DataView` getter, the size in bytes, and the divisor for normalized values. */
const COMPONENTS: Readonly<
  Record<number, readonly ["getUint8" | "getUint16" | "getUint32" | "getFloat32", number, number]>
> = {
  5121: ["getUint8", 1, 255],
  5123: ["getUint16", 2, 65_535],
  5125: ["getUint32", 4, 1],
  5126: ["getFloat32", 4, 1],
};
const WIDTHS = new Map([2, 3, 4].map((width) => [`VEC${width}`, width]));

/**
 * Checks that a value from the file is a non-negative integer, and returns it. A malicious file could supply a long
 * array instead, which JavaScript would convert to a string on every arithmetic operation.
 */
export function natural(value: number): number {
  if (!Number.isSafeInteger(value) || value < 0) throw new ContentError("NOT_GLB");
  return value;
}

/**
 * Returns the list entry at an index taken from the file.
 * @throws ContentError `NOT_GLB` if the index is invalid.
 */
export function entry<Value>(list: Readonly<Record<number, Value>> | undefined, index: number | undefined): Value {
  const found = Number.isInteger(index) ? list?.[index as number] : undefined;
  if (found === undefined) throw new ContentError("NOT_GLB");
  return found;
}

/**
 * A parsed GLB file. Values are read in place from its buffer, so no count or length in the file can trigger a large
 * allocation.
 */
export class Glb {
  readonly json: Gltf;
  private readonly binary: Uint8Array;

  constructor(bytes: Uint8Array) {
    const header = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    const length = header.getUint32(12, true);
    if (header.getUint32(0, true) !== MAGIC) throw new ContentError("NOT_GLB");
    if (length > MAX_JSON_BYTES) throw new ContentError("JSON", MAX_JSON_BYTES);
    this.json = JSON.parse(new TextDecoder().decode(bytes.subarray(20, 20 + length))) as Gltf;
    this.binary = bytes.subarray(28 + length);
    const { extensionsRequired = [], buffers = [], images = [] } = this.json;
    if (extensionsRequired.length > 0) throw new ContentError("EXTENSION");
    if ([...buffers, ...images].some(({ uri }) => uri !== undefined)) throw new ContentError("OUTSIDE_FILE");
  }

  values(accessor: number | undefined): Values {
    const { bufferView, byteOffset = 0, componentType, normalized, type } = entry(this.json.accessors, accessor);
    const [get, size, highest] = entry(COMPONENTS, componentType);
    const view = this.view(bufferView);
    const stride = entry(this.json.bufferViews, bufferView).byteStride ?? size * (WIDTHS.get(type) ?? 1);
    const first = natural(byteOffset);
    const step = natural(stride);
    const divisor = normalized ? highest : 1;
    return (element, component) => view[get](first + element * step + component * size, true) / divisor;
  }

  /** Returns an embedded PNG or JPEG image, after checking in its header that neither side exceeds `maxSide` pixels. */
  image(index: number, maxSide: number): Uint8Array {
    const view = this.view(entry(this.json.images, index).bufferView);
    if (!sidesOf(view)?.every((side) => side > 0 && side <= maxSide)) throw new ContentError("IMAGE", maxSide);
    return new Uint8Array(view.buffer, view.byteOffset, view.byteLength);
  }

  private view(index: number): DataView {
    const { byteOffset = 0, byteLength } = entry(this.json.bufferViews, index);
    const {
      buffer,
      byteOffset: first,
      length,
    } = this.binary.subarray(natural(byteOffset), byteOffset + natural(byteLength));
    return new DataView(buffer, first, length);
  }
}

/**
 * Reads the pixel dimensions from a PNG or JPEG header. Returns undefined for other formats, and may throw a RangeError
 * if the data is truncated.
 */
export function sidesOf(image: DataView): readonly number[] | undefined {
  // Check for the PNG signature, followed by the IHDR chunk.
  if (image.getUint32(0) === 0x89504e47 && image.getUint32(12) === 0x49484452) {
    return [image.getUint32(16), image.getUint32(20)];
  }
  if (image.getUint16(0) !== 0xffd8) return undefined;
  // JPEG: skip tables, comments and application data until the baseline or progressive frame header.
  for (let at = 2; ; at += 2 + image.getUint16(at + 2)) {
    const marker = image.getUint16(at);
    if (marker === 0xffc0 || marker === 0xffc2) return [image.getUint16(at + 5), image.getUint16(at + 7)];
    if (![0xffc4, 0xffdb, 0xffdd, 0xfffe].includes(marker) && marker >> 4 !== 0xffe) return undefined;
  }
}
