import type { Manifest } from "../../protocol/game/manifest";

/** The answer of `cos-gamenet dev` to its page: the game, or the reason why it cannot be built. */
export type DevGame =
  | { readonly manifest: Manifest; readonly code: string; readonly callGas: number | undefined }
  | { readonly problem: string };
