import { signal } from "@preact/signals";
import { Vector3 } from "three";
import { fileIdOf } from "../../../../../protocol/files/blocks";
import { digestOf } from "../../../../../protocol/files/cid";
import {
  SCENE_LIMITS,
  MAX_BYTES,
  PARCEL_METRES,
  jsonFile,
  parseFile,
  sceneSchema,
  type Model,
  type Scene,
} from "../../../../../protocol/files/scene";
import { UserFacingError } from "../../../ui/userFacingError";
import { transact, type ConnectedAccount } from "../../../chain/transact";
import { t } from "../../../ui/language";
import { keyOf, type Cell } from "../land/grid";
import { fileKey, matrixOf, readScene } from "../land/readScene";
import { PARCEL, UNPLACED, boundsOf, readModels } from "../models/readModels";
import type { World } from "../world";
import { parcelOn, worldOf } from "../contracts";
import { upload } from "../upload";
import { openDraftEntry, type DraftEntry } from "./savedDraft";

export type Placement = Scene["models"][number];

/**
 * A draft's file that may not have been uploaded yet. `stored` is what file servers receive, and `plain` is what is
 * rendered. They differ if the model is locked (encrypted).
 */
export interface OwnFile {
  readonly stored: Uint8Array;
  readonly plain: Uint8Array;
}

interface SavedDraft {
  readonly scene: Scene;
  readonly files: ReadonlyMap<string, OwnFile>;
}

const HALF = PARCEL_METRES / 2;
/** Minimum distance in metres between a model and the parcel's edge, to allow for the rounding of its position. */
const MARGIN = 0.02;
const between = (min: number, value: number, max: number): number =>
  Math.round(100 * Math.max(min, Math.min(max, value))) / 100;

/** Clamps a table's position so that its stools stay inside the parcel. */
export const tableAt = (x: number, z: number): [number, number] => [
  between(1.7 - HALF, x, HALF - 1.7),
  between(1 - HALF, z, HALF - 1),
];

/**
 * Positions a model on the ground and inside the parcel, with its center as close as possible to the point (`x`, `z`).
 */
export function fit(model: Placement, bytes: Uint8Array | undefined, x?: number, z?: number): Placement {
  if (bytes === undefined) {
    return {
      ...model,
      at: [between(-HALF, x ?? model.at[0], HALF), model.at[1], between(-HALF, z ?? model.at[2], HALF)],
    };
  }
  const box = boundsOf(readModels([{ bytes, place: matrixOf({ ...model, at: [0, 0, 0] }) }], UNPLACED));
  if (box.isEmpty()) throw new UserFacingError("EMPTY_MODEL", t("This model has no triangles."));
  const { min, max } = box;
  const middle = box.getCenter(new Vector3());
  const along = (axis: "x" | "z", wanted: number | undefined, now: number): number =>
    between(MARGIN - HALF - min[axis], wanted === undefined ? now : wanted - middle[axis], HALF - MARGIN - max[axis]);
  return { ...model, at: [along("x", x, model.at[0]), between(0, -min.y, 32), along("z", z, model.at[2])] };
}

/**
 * An unpublished edit of a parcel. It is stored in this browser until a file server has received all of its files,
 * because the chain stores only the scene's hash.
 */
export class Draft {
  readonly scene;
  private readonly files = new Map<string, OwnFile>();
  private isOpen = true;

  private constructor(
    private readonly world: World,
    readonly cell: Cell,
    private readonly entry: DraftEntry<SavedDraft>,
    { scene, files }: SavedDraft,
  ) {
    this.scene = signal(scene);
    for (const file of files.values()) this.add(file);
  }

  /**
   * Resumes the saved draft of the current parcel, or starts a new one from the parcel's published scene.
   * @throws ServerError if the published scene cannot be downloaded. Starting with an empty draft in that case would
   * overwrite it.
   */
  static async open(world: World, network: string, isEmpty = false): Promise<Draft> {
    const cell = world.land.here.value;
    const file = isEmpty ? undefined : world.land.grid.value?.get(keyOf(cell))?.scene;
    const entry = await openDraftEntry<SavedDraft>(`draft ${network} ${keyOf(cell)}`);
    const { saved } = entry;
    const published = saved ? undefined : file && parseFile(sceneSchema, await world.land.download(file));
    const draft = new Draft(
      world,
      cell,
      entry,
      saved ?? { scene: published ?? { name: "", models: [], tables: [] }, files: new Map() },
    );
    const scene = draft.scene.value;
    world.draft.value = { cell, ...(await readScene(scene, world.land.load).catch(() => ({ scene }))) };
    return draft;
  }

  /** Adds a file to the draft, and returns its file ID (CID and size). */
  add(file: OwnFile): Model {
    const id = fileIdOf(file.stored);
    this.files.set(fileKey(id), file);
    this.world.land.given.set(fileKey(id), file.plain);
    return id;
  }

  /**
   * Places a GLB model on the parcel, scaling it down if it is too large.
   * @param creation The model's file reference, if it belongs to a creation. Its lock is preserved, because anyone
   * could otherwise download the decrypted file.
   * @throws ContentError if the model is invalid or exceeds the parcel's limits.
   */
  async place(bytes: Uint8Array, creation?: Model): Promise<void> {
    const size = boundsOf(readModels([{ bytes }], UNPLACED)).getSize(new Vector3());
    const excess = Math.max(size.x / PARCEL_METRES, size.z / PARCEL_METRES, size.y / PARCEL.box.max.y);
    const scale = excess > 0.99 ? { scale: Number((0.6 / excess).toPrecision(3)) } : {};
    const { models } = this.scene.value;
    // Place models along a spiral, so that a new one is not hidden inside the previous one.
    const angle = 2.4 * models.length;
    const metres = models.length === 0 ? 0 : 6;
    if (creation) this.world.land.given.set(fileKey(creation), bytes);
    const model: Placement = {
      ...(creation ?? this.add({ stored: bytes, plain: bytes })),
      at: [0, 0, 0],
      turn: 0,
      ...scale,
    };
    await this.change({ models: [...models, fit(model, bytes, metres * Math.sin(angle), metres * Math.cos(angle))] });
  }

  /**
   * Validates a change with the same scene reader that visitors use, then displays and saves it.
   * @throws ContentError or UserFacingError if the resulting scene is invalid or exceeds the limits.
   */
  async change(changed: Partial<Scene>): Promise<void> {
    const scene = { ...this.scene.value, ...changed };
    if (
      scene.models.length > SCENE_LIMITS.models ||
      scene.tables.length > SCENE_LIMITS.tables ||
      jsonFile(scene).length > MAX_BYTES.json
    ) {
      throw new UserFacingError(
        "TOO_MANY",
        t("A parcel can hold up to {models} models and {tables} tables, or fewer if models are locked.", SCENE_LIMITS),
      );
    }
    if (parseFile(sceneSchema, jsonFile(scene)) === undefined) {
      throw new UserFacingError("BAD_PLACE", t("This model is too small or too far from its origin. Export it again."));
    }
    const built = await readScene(scene, this.world.land.load);
    if (!this.isOpen) return;
    this.scene.value = scene;
    this.world.draft.value = { cell: this.cell, ...built };
    const used = new Set(scene.models.map(fileKey));
    await this.entry.save({ scene, files: new Map([...this.files].filter(([key]) => used.has(key))) });
  }

  /**
   * Stores the scene's digest on-chain, unless it is already there, and uploads the scene's files. It is safe to call
   * again after a failure.
   */
  async publish(user: ConnectedAccount): Promise<void> {
    await this.change({});
    const { site } = user;
    const { x, y } = this.cell;
    const scene = this.scene.value;
    const bytes = jsonFile(scene);
    const digest = digestOf(fileIdOf(bytes).cid);
    const now = await parcelOn(site, this.cell);
    if (now.digest !== digest || now.size !== bytes.length) {
      await transact(user, {
        label: t("Publish"),
        call: worldOf(site).call("build", [x, y, digest, bytes.length]),
        terms: { amount: null },
      });
    }
    const own = [...new Set(scene.models.map(fileKey))].flatMap((key) => this.files.get(key)?.stored ?? []);
    await upload([bytes, ...own], { parcel: [x, y] });
    await this.discard();
    await this.world.land.refresh();
    this.world.land.reload(this.cell);
  }

  discard(): Promise<void> {
    return this.entry.discard();
  }

  close(): void {
    this.isOpen = false;
    this.world.draft.value = undefined;
  }
}
