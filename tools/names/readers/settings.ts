import type * as z from "zod";
import { NETWORK_KEYS } from "../../../deploy/networkFile";
import { readLiveParameters } from "../../../deploy/parameters";
import { EnvironmentReader } from "../../../deploy/parameters/environment";
import { manifestSchema } from "../../../protocol/game/manifest";
import { documentSchema } from "../../../relayer/config/configSchema";
import { GAME_FILE, sourceSchema } from "../../../sdk/command/packGame";
import { siteSchema } from "../../../services/supervisor/siteConfig";
import { inputOf } from "../../reference/jsonSchema";
import type { DeclaredName } from "../publicName";
import { inputNames } from "./schemaNames";

const namesOfFile = (file: string, schema: z.ZodType): readonly DeclaredName[] => [
  { text: file },
  ...inputNames(file, inputOf(schema)),
];

/** Reads the keys of `game.json`, which has the manifest's keys too, but a path where the manifest has a file ID. */
function gameSettingNames(): readonly DeclaredName[] {
  const own = namesOfFile(GAME_FILE, sourceSchema);
  const isInFileId = ({ text }: DeclaredName): boolean => own.some((path) => text.startsWith(`${path.text}.`));
  return [...own, ...namesOfFile(GAME_FILE, manifestSchema).filter((name) => !isInFileId(name))];
}

/** Reads the keys of the configuration files from their schemas. */
export const settingNames = (): readonly DeclaredName[] => [
  ...namesOfFile("relayer.yaml", documentSchema),
  ...namesOfFile("site.yaml", siteSchema),
  ...gameSettingNames(),
];

/** Reads the keys of a network file. A key is required if a home or a remote chain cannot be deployed without it. */
export function networkSettingNames(): readonly DeclaredName[] {
  const required = new Set<string>();
  for (const HOME_CHAIN of ["true", "false"]) {
    const reader = new EnvironmentReader({ HOME_CHAIN }, (key) => void required.add(key));
    readLiveParameters("bscTestnet", 97n, reader);
  }
  return NETWORK_KEYS.map((text) => ({ text, isRequired: required.has(text) }));
}
