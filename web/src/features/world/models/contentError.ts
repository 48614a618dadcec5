import { UserFacingError } from "../../../ui/userFacingError";
import { t, untranslated } from "../../../ui/language";

const REASONS = untranslated({
  NOT_GLB: "A model is damaged or is not a GLB file (binary glTF 2).",
  EXTENSION: "A model requires a glTF extension. Export it without compression.",
  OUTSIDE_FILE: "A model refers to an external file. Export it with embedded images.",
  BYTES: "The models are larger than {most} bytes.",
  JSON: "A model has more than {most} bytes of JSON.",
  TRIANGLES: "The models have more than {most} triangles.",
  NODES: "The models have more than {most} nodes and primitives.",
  AREA: "The models have more than {most} m² of surface.",
  IMAGES: "The models have too many images (the limit is {most}).",
  IMAGE: "Images must be PNG or JPEG, with at most {most} pixels per side.",
  BOX: "A model does not fit in its space of {most} m.",
  NOT_A_SCENE: "Its scene file is damaged or has too many objects.",
  FILE_MISSING: "One of its files is not available from any server.",
  WRONG_SIZE: "It lists a file with the wrong size.",
  BLOCKED: "This content was blocked after a complaint.",
  SLOW: "This device could not draw it in time.",
});
export type RejectionCode = keyof typeof REASONS;

/** Thrown when user content cannot be displayed. The message gives the reason in the visitor's language. */
export class ContentError extends UserFacingError {
  constructor(
    override readonly code: RejectionCode,
    max?: number | string,
  ) {
    super(code, t(REASONS[code], { most: max?.toLocaleString("en") }));
  }
}

/** Converts a download or parsing error to a `ContentError`. Unrecognized errors become `FILE_MISSING`. */
export function asContentError(error: unknown): ContentError {
  if (error instanceof ContentError) return error;
  const code = `${(error as { readonly code?: unknown } | undefined)?.code}`;
  return new ContentError(Object.hasOwn(REASONS, code) ? (code as RejectionCode) : "FILE_MISSING");
}
