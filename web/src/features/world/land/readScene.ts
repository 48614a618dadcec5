import { Matrix4, Vector3 } from "three";
import type { Model, Scene } from "../../../../../protocol/files/scene";
import { PARCEL, readModels, type Part } from "../models/readModels";
import { ContentError } from "../models/contentError";

type Placement = Scene["models"][number];

/**
 * Returns the cache key of a file. It includes the size as well as the CID, because an attacker could reference a
 * popular model with a false size and break it for other parcels.
 */
export const fileKey = ({ cid, size }: Model): string => `${cid} ${size}`;

export const matrixOf = ({ at, turn, scale = 1 }: Pick<Placement, "at" | "turn" | "scale">): Matrix4 =>
  new Matrix4()
    .makeRotationY((turn * Math.PI) / 180)
    .scale(new Vector3().setScalar(scale))
    .setPosition(...at);

/** A scene together with the geometry parsed from its models. */
export interface LoadedScene {
  readonly scene: Scene;
  readonly parts: readonly Part[];
  /** The models that are still locked. */
  readonly locked: readonly Placement[];
}

/**
 * Loads and parses a scene's models, enforcing the limits for a parcel.
 * @param load Returns a model's GLB file, or undefined if the model is locked.
 * @throws ContentError if a model is invalid or a limit is exceeded. Errors from `load` are passed on.
 */
export async function readScene(
  scene: Scene,
  load: (model: Model) => Promise<Uint8Array | undefined>,
): Promise<LoadedScene> {
  const models = new Map(scene.models.map((model) => [fileKey(model), model]));
  if ([...models.values()].reduce((sum, { size }) => sum + size, 0) > PARCEL.BYTES) {
    throw new ContentError("BYTES", PARCEL.BYTES);
  }
  const files = new Map<string, Uint8Array | undefined>();
  for (const [key, model] of models) files.set(key, await load(model));
  const placed = scene.models.flatMap((model) => {
    const bytes = files.get(fileKey(model));
    return bytes === undefined ? [] : [{ bytes, place: matrixOf(model) }];
  });
  const locked = scene.models.filter((model) => model.lock !== undefined && files.get(fileKey(model)) === undefined);
  return { scene, parts: readModels(placed, PARCEL), locked };
}
