import { UserFacingError } from "../../../ui/userFacingError";
import { t, untranslated } from "../../../ui/language";

const REASONS = untranslated({
  NOT_GLB: "A model is no GLB file (binary glTF 2), or is damaged.",
  EXTENSION: "A model requires an extension of glTF. Export it without compression.",
  OUTSIDE_FILE: "A model names a file outside itself. Export it with its images inside.",
  BYTES: "The models have more than {most} bytes.",
  TRIANGLES: "The models have more than {most} triangles.",
  NODES: "The models have more than {most} nodes and primitives.",
  AREA: "The models have more than {most} m² of surface.",
  IMAGES: "The models have more than {most} images.",
  IMAGE: "An image is no PNG or JPEG of at most {most} pixels a side.",
  BOX: "A model reaches out of its space of {most} m.",
  NOT_A_SCENE: "Its description is damaged, or has too many things in it.",
  FILE_MISSING: "No host has one of its files now.",
  WRONG_SIZE: "It names a file with a false size.",
  BLOCKED: "It is blocked after a complaint.",
  SLOW: "It was hidden, because this device could not draw it in time.",
});
export type RejectionCode = keyof typeof REASONS;

/** Thrown for content that is not shown. Its message is the reason, in the visitor's language. */
export class ContentError extends UserFacingError {
  constructor(
    override readonly code: RejectionCode,
    max?: number | string,
  ) {
    super(code, t(REASONS[code], { most: max?.toLocaleString("en") }));
  }
}

/** Names the reason of a failure to download or read content. */
export function asContentError(error: unknown): ContentError {
  if (error instanceof ContentError) return error;
  const code = `${(error as { readonly code?: unknown } | undefined)?.code}`;
  return new ContentError(Object.hasOwn(REASONS, code) ? (code as RejectionCode) : "FILE_MISSING");
}
