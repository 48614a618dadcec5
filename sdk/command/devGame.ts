import type { Manifest } from "../../protocol/game/manifest";
import type { CompiledRules } from "../rules/testRules";

/** The response that `cos-gamenet dev` sends to its preview page: the game, or the build error. */
export type DevGame = { readonly manifest: Manifest; readonly compiled: CompiledRules } | { readonly problem: string };
