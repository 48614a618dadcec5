import type { Manifest } from "../../protocol/game/manifest";

/** The response that `cos-gamenet dev` sends to its preview page: the game, or the build error. */
export type DevGame =
  | { readonly manifest: Manifest; readonly code: string; readonly callGas: number | undefined }
  | { readonly problem: string };
