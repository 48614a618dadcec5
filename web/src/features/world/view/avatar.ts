import { CircleGeometry, Color, Group, Mesh, MeshBasicMaterial, Vector3, type Object3D } from "three";
import { HEAD_TOP, avatarModel } from "../models/fixtures";
import type { Part } from "../models/readModels";
import { fixture, dispose, label, meshesOf } from "./meshes";

/** The appearance of a visitor's avatar. */
export interface Appearance {
  /** Identifies the visitor. */
  readonly key: string;
  /** The visitor's lasting alias, which determines the avatar's color. */
  readonly alias?: string | undefined;
  readonly name?: string | undefined;
  readonly chatText?: string | undefined;
  readonly wearable?: readonly Part[] | undefined;
}

/** A visitor's 3D avatar. */
export class Avatar extends Group {
  /** The position that the avatar is moving toward. */
  readonly goal = new Vector3();
  private readonly attachments = new Map<
    keyof Appearance,
    { readonly value: unknown; readonly object: Object3D | undefined }
  >();

  constructor(private readonly onChange: () => void) {
    super();
    const shadow = new CircleGeometry(0.5, 16).rotateX(-Math.PI / 2).translate(0, 0.03, 0);
    this.add(
      new Mesh(shadow, new MeshBasicMaterial({ color: 0, transparent: true, opacity: 0.25, depthWrite: false })),
    );
  }

  applyAppearance({ alias = "", name, chatText, wearable }: Appearance): void {
    const hue = Number(`0x0${alias}`) / 2 ** 16;
    this.setAttachment("alias", alias, () => fixture(avatarModel(new Color().setHSL(hue, 0.75, 0.25).getHex())));
    this.setAttachment("name", name, (text) => label(text, 2.6, "#14211f", "#fffdf7"));
    this.setAttachment("chatText", chatText, (text) => label(text, 3.15));
    this.setAttachment("wearable", wearable, (parts) => meshesOf(parts, this.onChange).translateY(HEAD_TOP));
  }

  /** Moves the avatar toward `goal`. Returns false if it was already there. */
  follow(seconds: number): boolean {
    const left = this.position.distanceTo(this.goal);
    this.position.lerp(this.goal, left > 10 || left < 0.02 ? 1 : Math.min(1, 10 * seconds));
    return left > 0;
  }

  private setAttachment<Value>(
    slot: keyof Appearance,
    value: Value | undefined,
    make: (value: Value) => Object3D,
  ): void {
    const before = this.attachments.get(slot);
    if (before?.value === value) return;
    dispose(before?.object);
    const object = value === undefined ? undefined : make(value);
    // Avatars cast no shadows, because the shadow map is updated only when the parcels change.
    object?.traverse((each) => {
      each.castShadow = false;
    });
    if (object) this.add(object);
    this.attachments.set(slot, { value, object });
    this.onChange();
  }
}
