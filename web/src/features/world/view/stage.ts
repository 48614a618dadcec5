import {
  BackSide,
  DirectionalLight,
  Fog,
  Group,
  HemisphereLight,
  Mesh,
  MeshBasicMaterial,
  MeshLambertMaterial,
  PerspectiveCamera,
  PlaneGeometry,
  RepeatWrapping,
  Scene,
  SphereGeometry,
  WebGLRenderer,
} from "three";
import { PARCEL_METRES, PITCH_METRES } from "../../../../../protocol/files/scene";
import type { Cell } from "../land/grid";
import { dispose, painted } from "./meshes";

const DAY = {
  zenith: "#4f9fd0",
  sky: "#b7dbe2",
  haze: "#ffe3c2",
  sun: 0xffe2b8,
  above: 0xcfe4ff,
  below: 0xc9a27c,
  light: 1,
};
const NIGHT = {
  zenith: "#0d1533",
  sky: "#2c2f63",
  haze: "#5b4570",
  sun: 0xb9c4ff,
  above: 0x9aa8f0,
  below: 0xd9906a,
  light: 0.45,
};
/** Side length of the ground plane, in parcels. The plane moves with the visitor. */
const GROUND_PARCELS = 11;
const MAX_PIXELS = { gpu: 4_000_000, processor: 250_000 } as const;

/** Sets up the three.js renderer, camera, sky, lighting and ground. */
export class Stage {
  readonly renderer: WebGLRenderer;
  readonly scene = new Scene();
  readonly camera = new PerspectiveCamera(55, 1, 0.2, 300);
  /**
   * Parent object of the camera. The app moves this rig, because in VR the headset controls the camera's own transform.
   */
  readonly rig = new Group().add(this.camera);
  private readonly backdrop = new Group();

  /** Throws if the browser has no WebGL 2. */
  constructor(canvas: HTMLCanvasElement, isNight: boolean) {
    const context = canvas.getContext("webgl2", { alpha: false, antialias: hasGpu() }) ?? undefined;
    if (context === undefined) throw new Error("no WebGL 2");
    this.renderer = new WebGLRenderer({ canvas, context });
    this.renderer.xr.enabled = true;
    Object.assign(this.renderer.shadowMap, { enabled: hasGpu(), autoUpdate: false });
    const colours = isNight ? NIGHT : DAY;
    const sun = Object.assign(new DirectionalLight(colours.sun, 2.4 * colours.light), { castShadow: true });
    sun.position.set(-50, 48, 40);
    Object.assign(sun.shadow.camera, { left: -64, right: 64, top: 64, bottom: -64, far: 200 });
    Object.assign(sun.shadow, { normalBias: 0.15 }).mapSize.setScalar(2_048);
    this.backdrop.add(sun, sun.target, skyOf(colours), groundOf());
    this.scene.fog = new Fog(colours.haze, 32, 100);
    this.scene.add(this.rig, this.backdrop, new HemisphereLight(colours.above, colours.below, 2 * colours.light));
  }

  /** Centers the sky, ground and sun on a parcel, and schedules a shadow map update. */
  centreOn({ x, y }: Cell): void {
    this.backdrop.position.set(x * PITCH_METRES, 0, y * PITCH_METRES);
    this.renderer.shadowMap.needsUpdate = true;
  }

  resize(width: number, height: number): void {
    if (this.renderer.xr.isPresenting || width * height === 0) return;
    const max = Math.sqrt(MAX_PIXELS[hasGpu() ? "gpu" : "processor"] / (width * height));
    this.renderer.setDrawingBufferSize(width, height, Math.min(devicePixelRatio, 2, max));
    Object.assign(this.camera, { aspect: width / height, fov: width < height ? 75 : 55 }).updateProjectionMatrix();
  }

  close(): void {
    void this.renderer.xr.getSession()?.end();
    dispose(this.scene);
    this.renderer.dispose();
    // Release the WebGL context now. Browsers allow only a few, and otherwise free one only on garbage collection.
    this.renderer.forceContextLoss();
  }
}

let isAccelerated: boolean | undefined;

/** Returns false if the browser uses software rendering. */
function hasGpu(): boolean {
  if (isAccelerated !== undefined) return isAccelerated;
  const probe = document.createElement("canvas").getContext("webgl2", { failIfMajorPerformanceCaveat: true });
  const name: unknown = probe?.getParameter(
    probe.getExtension("WEBGL_debug_renderer_info")?.UNMASKED_RENDERER_WEBGL ?? probe.RENDERER,
  );
  probe?.getExtension("WEBGL_lose_context")?.loseContext();
  isAccelerated = probe !== null && !/swiftshader|llvmpipe/i.test(`${name}`);
  return isAccelerated;
}

function skyOf({ zenith, sky, haze }: typeof DAY): Mesh {
  const map = painted(1, 256, (pen) => {
    const blend = pen.createLinearGradient(0, 0, 0, 256);
    for (const [at, colour] of [
      [0.2, zenith],
      [0.41, sky],
      [0.49, haze],
    ] as const) {
      blend.addColorStop(at, colour);
    }
    Object.assign(pen, { fillStyle: blend }).fillRect(0, 0, 1, 256);
  });
  return new Mesh(new SphereGeometry(250, 16, 16), new MeshBasicMaterial({ side: BackSide, fog: false, map }));
}

function groundOf(): Mesh {
  const side = 512;
  const street = (512 * (1 - PARCEL_METRES / PITCH_METRES)) / 2;
  const map = painted(side, side, (pen) => {
    Object.assign(pen, { fillStyle: "#dcc7a1" }).fillRect(0, 0, side, side);
    Object.assign(pen, { fillStyle: "#93bd62", strokeStyle: "#f1e4c8", lineWidth: 6 });
    pen.roundRect(street, street, side - 2 * street, side - 2 * street, 28);
    pen.fill();
    pen.stroke();
  });
  Object.assign(map, { wrapS: RepeatWrapping, wrapT: RepeatWrapping, anisotropy: hasGpu() ? 8 : 1 }).repeat.setScalar(
    GROUND_PARCELS,
  );
  const plane = new PlaneGeometry(GROUND_PARCELS * PITCH_METRES, GROUND_PARCELS * PITCH_METRES).rotateX(-Math.PI / 2);
  return Object.assign(new Mesh(plane, new MeshLambertMaterial({ map })), { receiveShadow: true });
}
