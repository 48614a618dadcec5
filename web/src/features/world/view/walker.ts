import { Raycaster, Vector3, type Object3D } from "three";
import { EDGE, PITCH_METRES } from "../../../../../protocol/files/scene";
import { ARRIVAL, type Cell } from "../land/grid";

export const UP = new Vector3(0, 1, 0);
const DOWN = new Vector3(0, -1, 0);
/** The maximum step height, in metres. */
const MAX_STEP_HEIGHT = 0.5;
/** The distance that an avatar keeps from walls, in metres. */
const RADIUS = 0.4;
const BORDER = (EDGE + 0.5) * PITCH_METRES;

/** Handles an avatar's movement and collisions. Walls block it, and it follows the height of stairs and floors. */
export class Walker {
  readonly position = new Vector3();
  /** Direction that the avatar faces, in radians counterclockwise from north. */
  heading = 0;
  private readonly ray = new Raycaster();

  /** @param solidsAt Returns the meshes of the parcel at a point. */
  constructor(private readonly solidsAt: (point: Vector3) => Object3D[]) {}

  /** Teleports to the street south of a parcel, where nobody can build, `east` metres from its middle. */
  arriveAt({ x, y }: Cell, east = 0): void {
    this.position.set(x * PITCH_METRES + east, 0, (y + ARRIVAL) * PITCH_METRES);
    this.heading = 0;
  }

  /**
   * Moves by a horizontal step, sliding along a wall if one is in the way. Returns false if no movement is possible.
   */
  step(wanted: Vector3): boolean {
    const knee = this.position.clone().addScaledVector(UP, MAX_STEP_HEIGHT);
    const isOpen = (way: Vector3): boolean => {
      const length = way.length();
      const end = knee.clone().add(way);
      if (length < wanted.length() / 4 || Math.max(Math.abs(end.x), Math.abs(end.z)) > BORDER) return false;
      return this.reach(knee, way.clone().normalize(), length + RADIUS) === undefined;
    };
    const way = [wanted, wanted.clone().setX(0), wanted.clone().setZ(0)].find(isOpen);
    if (way === undefined || wanted.length() < 1e-4) return false;
    knee.add(way);
    this.position.add(way).setY(knee.y - (this.reach(knee, DOWN, knee.y) ?? knee.y));
    this.heading = Math.atan2(-wanted.x, -wanted.z);
    return true;
  }

  /**
   * Returns the distance in metres to the first solid object in a direction, or undefined if there is none within
   * `far`.
   */
  reach(from: Vector3, direction: Vector3, far: number): number | undefined {
    const solids = new Set([from, from.clone().addScaledVector(direction, far)].flatMap(this.solidsAt));
    Object.assign(this.ray, { far }).set(from, direction);
    return this.ray.intersectObjects([...solids], false)[0]?.distance;
  }
}
