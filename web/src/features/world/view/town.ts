import { Plane, Raycaster, Vector3, type Vector2 } from "three";
import type { Pose } from "../../../../../protocol/nostr/nostr";
import { PITCH_METRES } from "../../../../../protocol/files/scene";
import { cellAt, isPlaza, keyOf, type Cell } from "../land/grid";
import type { Content } from "../land/land";
import { Controls } from "./controls";
import { Avatar, type Appearance } from "./avatar";
import { dispose } from "./meshes";
import { ParcelView } from "./parcelView";
import { Stage } from "./stage";
import { UP, Walker } from "./walker";
import { Watchdog } from "./watchdog";

const METRES_PER_SECOND = 7;
/**
 * Camera settings in metres: its distance behind the avatar, its distance from a parcel that is being edited, and the
 * height of the point that it looks at.
 */
const CAMERA = { behind: 7.5, overview: 24, eyes: 2.4 } as const;
/**
 * Number of frames for which the animation loop keeps running after the last render. Browsers queue a few frames, so a
 * slow GPU only becomes measurable after them.
 */
const TRAILING_FRAMES = 4;

export interface TownEvents {
  onMove(pose: Pose): void;
  /** Called when this device is too slow to render the view. `cell` is the nearest parcel that has models. */
  onOverload(cell: Cell): void;
  gameName(id: number): string;
}

/** A parcel that is being edited. The camera orbits it, and taps go to the editor instead of moving the avatar. */
export interface EditTarget {
  readonly cell: Cell;
  /** Called with the tapped position, in metres east and south of the parcel's center. */
  onTap(x: number, z: number): void;
}

/** The 3D view of the town. It renders only when something has changed. */
export class Town {
  private readonly stage: Stage;
  private readonly controls: Controls;
  private readonly parcels = new Map<string, ParcelView>();
  private readonly others = new Map<string, Avatar>();
  private readonly walker = new Walker((point) => this.parcels.get(keyOf(cellAt(point)))?.solids ?? []);
  private readonly me = new Avatar(() => this.redraw());
  private readonly watchdog = new Watchdog();
  private readonly ended = new AbortController();
  private editTarget: EditTarget | undefined;
  private goal: Vector3 | undefined;
  private isStale = false;
  /** Number of frames left until the animation loop stops. It is 0 while the loop is stopped. */
  private framesLeft = 0;
  private lastFrame = 0;

  /** Throws if the browser has no WebGL 2. */
  constructor(
    canvas: HTMLCanvasElement,
    isNight: boolean,
    private readonly events: TownEvents,
  ) {
    const { signal } = this.ended;
    this.stage = new Stage(canvas, isNight);
    this.stage.scene.add(this.me);
    this.controls = new Controls(
      canvas,
      () => this.redraw(),
      (point) => this.tap(point),
      signal,
    );
    const resize = (): void => {
      this.stage.resize(canvas.clientWidth, canvas.clientHeight);
      this.redraw();
    };
    const sizes = new ResizeObserver(resize);
    sizes.observe(canvas);
    signal.addEventListener("abort", () => sizes.disconnect());
    this.stage.renderer.xr.addEventListener("sessionend", resize);
    document.addEventListener("visibilitychange", () => this.watchdog.reset(), { signal });
    // Ignore context loss in a hidden tab, because phones also reclaim the WebGL contexts of background tabs.
    canvas.addEventListener("webglcontextlost", () => document.hidden || this.reportOverload(), { signal });
    canvas.addEventListener("webglcontextrestored", () => this.recentre(), { signal });
  }

  arriveAt(cell: Cell, east?: number): void {
    this.walker.arriveAt(cell, east);
    this.controls.yaw = 0;
    this.goal = undefined;
    this.moved();
    this.recentre();
  }

  /** Displays the given parcels, and releases all others. */
  show(contents: ReadonlyMap<string, Content>): void {
    const gone = [...this.parcels].filter(([key, view]) => contents.get(key) !== view.content);
    for (const [key] of gone) this.parcels.delete(key);
    const added = [...contents].filter(([key]) => !this.parcels.has(key));
    for (const [key, content] of added) {
      const view = new ParcelView(content, this.events.gameName, () => this.redraw());
      this.parcels.set(key, view);
      this.stage.scene.add(view);
    }
    for (const [, view] of gone) dispose(view);
    if (gone.length + added.length > 0) this.recentre();
  }

  /** Updates the avatars of the local visitor and of the other visitors. */
  updateAvatars(own: Appearance, others: readonly (Appearance & { readonly pose: Pose })[]): void {
    this.me.applyAppearance(own);
    for (const [key, avatar] of this.others) {
      if (others.some((each) => each.key === key)) continue;
      this.others.delete(key);
      dispose(avatar);
      this.redraw();
    }
    for (const {
      pose: [x, y, z, heading],
      ...appearance
    } of others) {
      const avatar = this.others.get(appearance.key) ?? new Avatar(() => this.redraw());
      if (avatar.parent === null) this.stage.scene.add(avatar.translateX(x).translateZ(z));
      this.others.set(appearance.key, avatar);
      avatar.applyAppearance(appearance);
      if (avatar.goal.equals(new Vector3(x, y, z)) && avatar.rotation.y === heading) continue;
      avatar.goal.set(x, y, z);
      avatar.rotation.y = heading;
      this.redraw();
    }
  }

  setEditTarget(editTarget: EditTarget | undefined): void {
    const cell = (editTarget ?? this.editTarget)?.cell;
    this.editTarget = editTarget;
    this.controls.pitch = editTarget ? 0.75 : 0.16;
    // Move the avatar to the street, because a new wall could be placed at its position.
    if (cell) this.arriveAt(cell);
  }

  async enterVr(): Promise<void> {
    const session = await navigator.xr?.requestSession("immersive-vr", { optionalFeatures: ["local-floor"] });
    await this.stage.renderer.xr.setSession(session ?? null);
    this.redraw();
  }

  close(): void {
    this.ended.abort();
    this.stage.renderer.setAnimationLoop(null);
    this.stage.close();
  }

  private redraw(): void {
    if (this.ended.signal.aborted) return;
    if (this.framesLeft === 0) {
      this.lastFrame = performance.now();
      this.stage.renderer.setAnimationLoop(() => this.frame(performance.now()));
    }
    this.isStale = true;
    this.framesLeft = TRAILING_FRAMES;
  }

  private recentre(): void {
    this.stage.centreOn(cellAt(this.walker.position));
    this.redraw();
  }

  private frame(now: number): void {
    const { renderer, scene, camera } = this.stage;
    const seconds = Math.min(0.25, (now - this.lastFrame) / 1_000);
    this.lastFrame = now;
    if (this.watchdog.detectOverload(now)) this.reportOverload();
    this.walk(seconds);
    for (const avatar of this.others.values()) if (avatar.follow(seconds)) this.redraw();
    if (this.controls.isPressed || renderer.xr.isPresenting) this.redraw();
    // The canvas is hidden while a table is open.
    if (this.isStale && (renderer.domElement.clientWidth > 0 || renderer.xr.isPresenting)) {
      this.positionCamera();
      renderer.render(scene, camera);
      this.watchdog.recordFrame(now);
    } else if (--this.framesLeft === 0) renderer.setAnimationLoop(null);
    this.isStale = false;
  }

  private walk(seconds: number): void {
    const { renderer, camera } = this.stage;
    const direction = this.controls.read(seconds, renderer.xr.getSession());
    const metres = METRES_PER_SECOND * seconds;
    if (direction.length() > 0) this.goal = undefined;
    if (this.editTarget || (direction.length() === 0 && this.goal === undefined)) return;
    const ahead = camera.getWorldDirection(new Vector3());
    const yaw = renderer.xr.isPresenting ? Math.atan2(-ahead.x, -ahead.z) : this.controls.yaw;
    const step =
      this.goal?.clone().sub(this.walker.position).setY(0).clampLength(0, metres) ??
      new Vector3(direction.x, 0, direction.y).applyAxisAngle(UP, yaw).multiplyScalar(metres);
    const before = keyOf(cellAt(this.walker.position));
    if (!this.walker.step(step)) {
      this.goal = undefined;
      return;
    }
    this.moved();
    if (keyOf(cellAt(this.walker.position)) !== before) this.recentre();
  }

  private moved(): void {
    const { position, heading } = this.walker;
    this.me.position.copy(position);
    this.me.rotation.y = heading;
    this.events.onMove([position.x, position.y, position.z, heading]);
    this.redraw();
  }

  /** Positions the camera behind the avatar, moving it closer if a wall is in the way. */
  private positionCamera(): void {
    const { rig, camera, renderer } = this.stage;
    const { yaw, pitch } = this.controls;
    const cell = this.editTarget?.cell;
    rig.position.copy(cell ? new Vector3(cell.x, 0, cell.y).multiplyScalar(PITCH_METRES) : this.walker.position);
    rig.rotation.y = yaw;
    this.me.visible = !renderer.xr.isPresenting;
    if (renderer.xr.isPresenting) return;
    const eyes = new Vector3(0, cell ? -2 : CAMERA.eyes, 0);
    const down = Math.max(pitch, cell ? 0.3 : -0.15);
    const back = new Vector3(0, Math.sin(down), Math.cos(down));
    const wall = cell
      ? undefined
      : this.walker.reach(eyes.clone().add(rig.position), back.clone().applyAxisAngle(UP, yaw), CAMERA.behind);
    camera.position
      .copy(eyes)
      .addScaledVector(back, wall === undefined ? CAMERA[cell ? "overview" : "behind"] : Math.max(0, wall - 0.5));
    camera.rotation.set(cell ? -down : 0.02 - pitch, 0, 0);
  }

  private tap(point: Vector2): void {
    const caster = new Raycaster();
    const { position } = this.walker;
    caster.setFromCamera(point, this.stage.camera);
    // If the tap misses the ground, walk in that direction.
    const target =
      caster.ray.intersectPlane(new Plane(UP, -position.y), new Vector3()) ??
      caster.ray.at(2 * PITCH_METRES, new Vector3());
    const { editTarget } = this;
    if (editTarget) {
      return editTarget.onTap(target.x - editTarget.cell.x * PITCH_METRES, target.z - editTarget.cell.y * PITCH_METRES);
    }
    this.goal = target
      .sub(position)
      .clampLength(0, 2 * PITCH_METRES)
      .add(position);
    this.redraw();
  }

  private reportOverload(): void {
    const camera = this.stage.camera.getWorldPosition(new Vector3());
    const [nearest] = [...this.parcels.values()]
      .filter(({ content, solids }) => solids.length > 0 && !isPlaza(content.cell))
      .sort((one, other) => one.position.distanceTo(camera) - other.position.distanceTo(camera));
    if (nearest) this.events.onOverload(nearest.content.cell);
  }
}
