import { Logger, TextureInfo, WebIO, type Document, type GLTF, type JSONDocument } from "@gltf-transform/core";
import { t } from "../../../ui/language";
import { UserFacingError } from "../../../ui/userFacingError";
import { ContentError } from "./contentError";
import { MAGIC } from "./drawGlb";
import { MAX_JSON_BYTES } from "./glb";
import type { Limits } from "./readModels";
import { shorten } from "../../../../../protocol/shorten";
import { decodeText } from "../../../../../protocol/input/decodeText";
import { requireDecoded } from "../../../../../protocol/input/text";
import { explainingInput } from "../../../ui/inputMessages";

/*
 * Converts the files that a maker chooses into the one format that visitors download: a GLB file that contains everything
 * it needs. This runs only on the maker's own files. What visitors receive is still checked by `readModels`.
 */

/** Limit on the chosen files together. It exceeds a parcel's limit, because animations and unused maps are removed. */
const MAX_CHOSEN_BYTES = 64 * 2 ** 20;
const MAX_NOTICE_LENGTH = 600;
/** The roughness below which a surface shows clear reflections. Blender's default is 0.5. */
const GLOSSY_ROUGHNESS = 0.3;
/** The values for the `accept` attribute of a file input. */
export const MODEL_FILES = ".glb,.gltf,.bin,.png,.jpg,.jpeg";

export interface ImportedModel {
  /** A self-contained GLB file. */
  readonly bytes: Uint8Array;
  /** A sentence that lists the model's features that the world does not draw. Undefined if there are none. */
  readonly notice: string | undefined;
}

/**
 * Imports one `.glb` or `.gltf` file, together with the images and buffers that it refers to. A GLB file that is already
 * suitable is returned unchanged. Nothing is ever downloaded.
 * @throws UserFacingError that says what to do, if a file is missing, invalid or too large.
 */
export async function importModel(files: readonly File[], { BYTES }: Pick<Limits, "BYTES">): Promise<ImportedModel> {
  const models = files.filter(({ name }) => /\.gl(b|tf)$/i.test(name));
  const [model] = models;
  if (model === undefined || models.length > 1) {
    throw new UserFacingError("NOT_ONE_MODEL", t("Choose one GLB or glTF file, together with its images."));
  }
  if (files.reduce((sum, { size }) => sum + size, 0) > MAX_CHOSEN_BYTES) throw new ContentError("BYTES", BYTES);
  try {
    const original = new Uint8Array(await model.arrayBuffer());
    const { json, resources, jsonBytes } = split(original);
    if (json.extensionsRequired?.length) throw new ContentError("EXTENSION");
    const notice = noticeOf(json);
    const hasUri = [...(json.buffers ?? []), ...(json.images ?? [])].some(({ uri }) => uri !== undefined);
    const isSparse = json.accessors?.some(({ sparse }) => sparse !== undefined) === true;
    if (!hasUri && !isSparse && jsonBytes <= MAX_JSON_BYTES && original.length <= BYTES) {
      return { bytes: original, notice };
    }
    const io = new WebIO().setLogger(new Logger(Logger.Verbosity.SILENT));
    const document = await io.readJSON({ json, resources: { ...resources, ...(await companionsOf(json, files)) } });
    simplify(document);
    const bytes = await io.writeBinary(document);
    if (bytes.length > BYTES) throw new ContentError("BYTES", BYTES);
    return { bytes, notice };
  } catch (error) {
    throw error instanceof UserFacingError ? error : new ContentError("NOT_GLB");
  }
}

const requireUtf8 = (text: string): string => explainingInput("NOT_UTF8", () => requireDecoded(text));

function parseGltf(bytes: Uint8Array): GLTF.IGLTF {
  const text = decodeText(bytes);
  try {
    return JSON.parse(text);
  } catch (error) {
    // In another encoding, a part of a character can look like a backslash.
    if (/^[\s\0]*\{/.test(text)) requireUtf8(text);
    throw error;
  }
}

/** Splits a GLB or glTF file into its JSON and its binary chunk. `jsonBytes` is infinite unless the file is a GLB file. */
function split(bytes: Uint8Array<ArrayBuffer>): JSONDocument & { readonly jsonBytes: number } {
  const header = new DataView(bytes.buffer);
  if (header.getUint32(0, true) !== MAGIC) return { json: parseGltf(bytes), resources: {}, jsonBytes: Infinity };
  const jsonBytes = header.getUint32(12, true);
  return {
    json: JSON.parse(new TextDecoder().decode(bytes.subarray(20, 20 + jsonBytes))),
    resources: { "@glb.bin": bytes.slice(28 + jsonBytes) },
    jsonBytes,
  };
}

/**
 * Finds the files that a model refers to among the chosen ones, by name alone, because a browser does not reveal folders.
 * An image that the world would not draw may be missing.
 */
async function companionsOf(json: GLTF.IGLTF, files: readonly File[]): Promise<JSONDocument["resources"]> {
  const { buffers = [], images = [], textures = [], materials = [] } = json;
  const drawn = materials.map(
    (each) => images[textures[each.pbrMetallicRoughness?.baseColorTexture?.index ?? -1]?.source ?? -1],
  );
  const found: JSONDocument["resources"] = {};
  const missing: string[] = [];
  for (const resource of [...buffers, ...drawn, ...images]) {
    const uri = resource?.uri;
    if (uri === undefined || uri.startsWith("data:") || uri in found) continue;
    const written = uri.replace(/.*[/\\]/, "");
    const name = /%[0-9a-f]{2}/i.test(written) ? decodeURIComponent(written) : written;
    const file = files.find((each) => each.name.toLowerCase() === name.toLowerCase());
    if (file === undefined && [...buffers, ...drawn].includes(resource)) missing.push(name);
    found[uri] = file ? new Uint8Array(await file.arrayBuffer()) : new Uint8Array(1);
  }
  if (missing.length === 0) return found;
  requireUtf8(missing.join());
  const message = t("This model also needs {names}. Select all of its files together.", { names: missing.join(", ") });
  throw new UserFacingError("MODEL_INCOMPLETE", message);
}

/** Removes what the world does not draw, and moves all data into one buffer. */
function simplify(document: Document): void {
  const root = document.getRoot();
  const primitives = root.listMeshes().flatMap((mesh) => mesh.setWeights([]).listPrimitives());
  const animated = root.listAnimations().flatMap((each) => [each, ...each.listChannels(), ...each.listSamplers()]);
  const targets = primitives.flatMap((primitive) => primitive.listTargets());
  for (const part of [...animated, ...targets, ...root.listSkins(), ...root.listCameras()]) part.dispose();
  for (const material of root.listMaterials()) {
    // Without its texture, the emissive factor would make the whole material glow.
    if (material.getEmissiveTexture()) material.setEmissiveTexture(null).setEmissiveFactor([0, 0, 0]);
    material.setNormalTexture(null).setOcclusionTexture(null).setMetallicRoughnessTexture(null);
  }
  for (const part of [...root.listAccessors(), ...root.listTextures()]) {
    if (part.listParents().every((parent) => parent === root)) part.dispose();
  }
  const [buffer = document.createBuffer(), ...others] = root.listBuffers();
  for (const accessor of root.listAccessors()) accessor.setBuffer(buffer).setSparse(false);
  for (const other of others) other.dispose();
}

function noticeOf(json: GLTF.IGLTF): string | undefined {
  const { animations = [], skins = [], scenes = [], meshes = [], materials = [], extensionsUsed = [] } = json;
  const primitives = meshes.flatMap((mesh) => mesh.primitives);
  const hasMaps = materials.some(
    (each) =>
      each.normalTexture ??
      each.occlusionTexture ??
      each.emissiveTexture ??
      each.pbrMetallicRoughness?.metallicRoughnessTexture,
  );
  // Some exporters declare a texture transform for every model, even if it changes nothing.
  const hasTransform = /"(offset|scale|rotation)":/.test(JSON.stringify(materials));
  const features = [
    (animations.length + skins.length > 0 || primitives.some(({ targets }) => targets?.length)) && t("animations"),
    primitives.some(({ mode = 4 }) => mode !== 4) && t("points, lines and triangle strips"),
    hasMaps && t("texture maps other than the base color"),
    materials.some((each) => each.pbrMetallicRoughness?.baseColorTexture?.texCoord) && t("additional UV maps"),
    materials.some(isShiny) && t("metallic and glossy reflections"),
    materials.some(hasApproximateAlpha) && t("exact opacity and cutoff values"),
    primitives.some((each) => hasVertexAlpha(json, each)) && t("transparency in vertex colors"),
    materials.some((each) => hasOtherSampler(json, each)) && t("clamped, mirrored or pixelated textures"),
    scenes.length > 1 && t("additional scenes"),
    // The world implements no extension, so this also covers those that are defined in the future.
    ...extensionsUsed.filter((name) => hasTransform || name !== "KHR_texture_transform"),
  ].filter((feature) => feature !== false);
  if (features.length === 0) return undefined;
  const list = shorten(features.join(", "), MAX_NOTICE_LENGTH);
  return t("The world does not draw these features of your model: {features}.", { features: list });
}

/** A material is metallic unless it says otherwise, but one that sets neither factor has not chosen to be. */
function isShiny({ pbrMetallicRoughness: { metallicFactor, roughnessFactor } = {} }: GLTF.IMaterial): boolean {
  if (metallicFactor === undefined) return roughnessFactor !== undefined;
  return metallicFactor > 0 || (roughnessFactor ?? 1) < GLOSSY_ROUGHNESS;
}

/** The world rounds opacity up to a quarter, and cuts out the pixels whose texture is less than half opaque. */
function hasApproximateAlpha({ alphaMode, alphaCutoff = 0.5, pbrMetallicRoughness }: GLTF.IMaterial): boolean {
  const alpha = pbrMetallicRoughness?.baseColorFactor?.[3] ?? 1;
  if (alphaMode === "MASK") return alphaCutoff !== 0.5 || alpha !== 1;
  return alphaMode === "BLEND" && ![0.25, 0.5, 0.75, 1].includes(alpha);
}

function hasVertexAlpha({ accessors, materials }: GLTF.IGLTF, { attributes, material = -1 }: GLTF.IMeshPrimitive) {
  const isOpaque = (materials?.[material]?.alphaMode ?? "OPAQUE") === "OPAQUE";
  return !isOpaque && accessors?.[attributes.COLOR_0 ?? -1]?.type === "VEC4";
}

/** The world repeats and smooths every texture. */
function hasOtherSampler({ textures, samplers }: GLTF.IGLTF, { pbrMetallicRoughness }: GLTF.IMaterial): boolean {
  const texture = textures?.[pbrMetallicRoughness?.baseColorTexture?.index ?? -1];
  const { REPEAT } = TextureInfo.WrapMode;
  const { wrapS = REPEAT, wrapT = REPEAT, magFilter } = samplers?.[texture?.sampler ?? -1] ?? {};
  return wrapS !== REPEAT || wrapT !== REPEAT || magFilter === TextureInfo.MagFilter.NEAREST;
}
