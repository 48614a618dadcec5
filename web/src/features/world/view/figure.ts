import { CircleGeometry, Color, Group, Mesh, MeshBasicMaterial, Vector3, type Object3D } from "three";
import { HEAD_TOP, figureIn } from "../models/fixtures";
import type { Part } from "../models/readModels";
import { fixture, free, label, meshesOf } from "./meshes";

/** The appearance of a visitor's avatar. */
export interface Looks {
  /** Identifies the visitor. */
  readonly key: string;
  /** The visitor's lasting alias, which determines the avatar's color. */
  readonly alias?: string | undefined;
  readonly name?: string | undefined;
  readonly words?: string | undefined;
  readonly wearable?: readonly Part[] | undefined;
}

/** A visitor's 3D avatar. */
export class Figure extends Group {
  /** The position that the avatar is moving toward. */
  readonly goal = new Vector3();
  private readonly worn = new Map<keyof Looks, { readonly value: unknown; readonly object: Object3D | undefined }>();

  constructor(private readonly onChange: () => void) {
    super();
    const shade = new CircleGeometry(0.5, 16).rotateX(-Math.PI / 2).translate(0, 0.03, 0);
    this.add(new Mesh(shade, new MeshBasicMaterial({ color: 0, transparent: true, opacity: 0.25, depthWrite: false })));
  }

  dress({ alias = "", name, words, wearable }: Looks): void {
    const hue = Number(`0x0${alias}`) / 2 ** 16;
    this.put("alias", alias, () => fixture(figureIn(new Color().setHSL(hue, 0.75, 0.25).getHex())));
    this.put("name", name, (text) => label(text, 2.6, "#14211f", "#fffdf7"));
    this.put("words", words, (text) => label(text, 3.15));
    this.put("wearable", wearable, (parts) => meshesOf(parts, this.onChange).translateY(HEAD_TOP));
  }

  /** Moves the avatar toward `goal`. Returns false if it was already there. */
  follow(seconds: number): boolean {
    const left = this.position.distanceTo(this.goal);
    this.position.lerp(this.goal, left > 10 || left < 0.02 ? 1 : Math.min(1, 10 * seconds));
    return left > 0;
  }

  private put<Value>(slot: keyof Looks, value: Value | undefined, make: (value: Value) => Object3D): void {
    const before = this.worn.get(slot);
    if (before?.value === value) return;
    free(before?.object);
    const object = value === undefined ? undefined : make(value);
    // Avatars cast no shadows, because the shadow map is updated only when the parcels change.
    object?.traverse((each) => {
      each.castShadow = false;
    });
    if (object) this.add(object);
    this.worn.set(slot, { value, object });
    this.onChange();
  }
}
