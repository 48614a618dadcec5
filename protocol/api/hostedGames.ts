import type { Manifest } from "../game/manifest";
import type { GameName } from "./siteNetwork";

/** File of the built pages that describes the sample games. Their own files are in the folder `files` beside it. */
export const SAMPLES_FILE = "samples.json";

/** A game in a site's answer to `GET /games`. */
export interface HostedGame {
  /** Number in `GameRegistry`; 0 while a local network starts. */
  readonly id: number;
  /** The game's part of `/play/…`: a sample's name, or else the number. */
  readonly path: string;
  /** CID of the manifest. */
  readonly cid: string;
  readonly manifest: Manifest;
  /** True if the operator has listed this manifest. Other games open by their links, and without stakes. */
  readonly isListed: boolean;
}

/** A site's answer to `GET /games/{path or number}`. */
export interface GameWithRules extends HostedGame {
  /** Deployed bytecode of the rules, in hex. */
  readonly code: string;
  readonly callGas: number;
  /** CID of the board that the operator has listed, if that is not the manifest's. Tables with a stake show this one. */
  readonly listedBoard?: string | undefined;
}

/** An entry of `SAMPLES_FILE`. */
export interface Sample extends Pick<HostedGame, "path" | "cid" | "manifest"> {
  readonly contract: GameName;
}
