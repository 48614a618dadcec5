import {
  BufferAttribute,
  BufferGeometry,
  CanvasTexture,
  DoubleSide,
  Group,
  Mesh,
  MeshBasicMaterial,
  MeshLambertMaterial,
  RepeatWrapping,
  SRGBColorSpace,
  Sprite,
  SpriteMaterial,
  Texture,
  type Object3D,
  type WebGLProgramParametersWithUniforms,
} from "three";
import { UNPLACED, readModels, type Part } from "../models/readModels";
import { shorten } from "../../../../../protocol/shorten";

const LABEL = { pixels: 64, metres: 0.6, font: '600 32px "Bricolage Grotesque Variable", system-ui, sans-serif' };
const LABEL_LETTERS = 60;
const PHONE_SIDE = 512;
/** glTF textures have straight alpha. Premultiplying would turn their transparent pixels black. */
const STRAIGHT = { premultiplyAlpha: "none" } as const;

/**
 * Creates three.js meshes from model parts. A part whose texture fails to decode is drawn with its vertex colors only.
 * @param onImage Called for each textured part, once its image has loaded or failed.
 */
export function meshesOf(parts: readonly Part[], onImage: () => void = () => undefined): Group {
  const group = new Group();
  const textures = new Map<Uint8Array, Promise<Texture | undefined>>();
  for (const { image, glows, alphaMode, opacity, ...attributes } of parts) {
    const geometry = new BufferGeometry();
    for (const [name, values] of Object.entries(attributes)) {
      geometry.setAttribute(name, new BufferAttribute(values, name === "uv" ? 2 : 3));
    }
    const transparent = alphaMode === "BLEND";
    // Blended parts also skip their clear pixels. Exporters often mark leaves as blended, and they would hide each other.
    const alphaTest = alphaMode ? opacity * (transparent ? 0.1 : 0.5) : 0;
    const materialOptions = {
      vertexColors: true,
      side: DoubleSide,
      transparent,
      opacity,
      alphaTest,
      depthWrite: opacity === 1,
    };
    const material = new (glows ? MeshBasicMaterial : MeshLambertMaterial)(materialOptions);
    if (!glows) material.onBeforeCompile = addGlow;
    group.add(Object.assign(new Mesh(geometry, material), { castShadow: opacity === 1, receiveShadow: true }));
    if (image === undefined) continue;
    let isDisposed = false;
    material.addEventListener("dispose", () => {
      isDisposed = true;
    });
    const texture = textures.get(image) ?? textureOf(image).catch(() => undefined);
    textures.set(image, texture);
    void texture.then((map) => {
      if (isDisposed) (map?.image as ImageBitmap | undefined)?.close();
      else if (map) Object.assign(material, { map, needsUpdate: true });
      onImage();
    });
  }
  return group;
}

/** Makes a lit material emit each vertex's `glow`. An emissive color per material would need a draw call for each. */
function addGlow(shader: WebGLProgramParametersWithUniforms): void {
  const main = "void main() {";
  const passGlow = `attribute vec3 glow; varying vec3 vGlow; ${main} vGlow = glow;`;
  shader.vertexShader = shader.vertexShader.replace(main, passGlow);
  shader.fragmentShader = shader.fragmentShader
    .replace(main, `varying vec3 vGlow; ${main}`)
    .replace("#include <emissivemap_fragment>", "totalEmissiveRadiance = vGlow;");
}

async function textureOf(image: Uint8Array): Promise<Texture> {
  let bitmap = await createImageBitmap(new Blob([image as BlobPart]), STRAIGHT);
  // Downscale on touch devices, because the full-size textures of 25 parcels could use a gigabyte.
  if (matchMedia("(pointer: coarse)").matches && Math.max(bitmap.width, bitmap.height) > PHONE_SIDE) {
    const whole = bitmap;
    bitmap = await createImageBitmap(whole, { ...STRAIGHT, resizeWidth: PHONE_SIDE, resizeHeight: PHONE_SIDE }).finally(
      () => whole.close(),
    );
  }
  const settings = { colorSpace: SRGBColorSpace, wrapS: RepeatWrapping, wrapT: RepeatWrapping, needsUpdate: true };
  return Object.assign(new Texture(bitmap), settings);
}

/** Creates the meshes for one of the app's built-in models. */
export const fixture = (bytes: Uint8Array): Group => meshesOf(readModels([{ bytes }], UNPLACED));

export function painted(width: number, height: number, paint: (pen: CanvasRenderingContext2D) => void): CanvasTexture {
  const canvas = Object.assign(document.createElement("canvas"), { width, height });
  paint(canvas.getContext("2d") as CanvasRenderingContext2D);
  return Object.assign(new CanvasTexture(canvas), { colorSpace: SRGBColorSpace });
}

/** Creates a text label that always faces the camera, at the given height. */
export function label(words: string, height: number, fill = "#fffdf7", ink = "#14211f"): Sprite {
  const text = shorten(words, LABEL_LETTERS);
  const ruler = Object.assign(document.createElement("canvas").getContext("2d") as CanvasRenderingContext2D, {
    font: LABEL.font,
  });
  const width = Math.min(1_024, Math.ceil(ruler.measureText(text).width) + 48);
  const map = painted(width, LABEL.pixels, (pen) => {
    Object.assign(pen, { font: LABEL.font, textAlign: "center", fillStyle: fill }).roundRect(0, 4, width, 56, 28);
    pen.fill();
    Object.assign(pen, { fillStyle: ink }).fillText(text, width / 2, 43, width - 32);
  });
  const sprite = new Sprite(new SpriteMaterial({ map }));
  sprite.scale.set((LABEL.metres * width) / LABEL.pixels, LABEL.metres, 1);
  return sprite.translateY(height);
}

/** Removes an object from the scene and releases its GPU memory. */
export function dispose(object: Object3D | undefined): void {
  object?.removeFromParent().traverse((each) => {
    if (!(each instanceof Mesh || each instanceof Sprite)) return;
    const material = each.material as MeshBasicMaterial;
    // Do not dispose of a sprite's geometry, because all sprites share it.
    if (each instanceof Mesh) (each.geometry as BufferGeometry).dispose();
    if (material.map?.image instanceof ImageBitmap) material.map.image.close();
    material.map?.dispose();
    material.dispose();
  });
}
