import { DirectionalLight, HemisphereLight, PerspectiveCamera, Scene, Sphere, Vector3, WebGLRenderer } from "three";
import { boundsOf, type Part } from "../models/readModels";
import { dispose, meshesOf } from "./meshes";

const WIDTH = 360;
const HEIGHT = 240;
const DEGREES = 25;

/** One renderer is shared by all pictures, because browsers limit the number of WebGL contexts. */
let renderer: WebGLRenderer | undefined;

/** Renders a model to a PNG data URL. Returns undefined if WebGL is unavailable. */
export async function pictureOf(parts: readonly Part[]): Promise<string | undefined> {
  const scene = new Scene();
  await new Promise<void>((resolve) => {
    let left = parts.filter(({ image }) => image).length;
    scene.add(meshesOf(parts, () => --left === 0 && resolve()));
    if (left === 0) resolve();
  });
  const { center, radius } = boundsOf(parts).getBoundingSphere(new Sphere());
  const away = (0.9 * radius) / Math.sin((DEGREES * Math.PI) / 360);
  const camera = new PerspectiveCamera(DEGREES, WIDTH / HEIGHT, away / 10, 2 * away);
  const sun = new DirectionalLight(0xffffff, 2);
  camera.position.copy(center).add(new Vector3(0.6, 0.4, 1).setLength(away));
  camera.lookAt(center);
  sun.position.set(-1, 2, 2);
  scene.add(sun, new HemisphereLight(0xffffff, 0xc9a27c, 1.6));
  try {
    renderer ??= new WebGLRenderer({ alpha: true, antialias: true });
    renderer.setSize(WIDTH, HEIGHT, false);
    renderer.render(scene, camera);
    return renderer.domElement.toDataURL();
  } catch {
    return undefined;
  } finally {
    dispose(scene);
  }
}
