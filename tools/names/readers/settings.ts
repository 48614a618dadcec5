import type * as z from "zod";
import { NETWORK_KEYS } from "../../../deploy/networkFile";
import { readLiveParameters } from "../../../deploy/parameters";
import { EnvironmentReader } from "../../../deploy/parameters/environment";
import { documentSchema } from "../../../relayer/config/configSchema";
import { GAME_FILE, sourceSchema } from "../../../sdk/command/gameFile";
import { siteSchema } from "../../../services/supervisor/config/siteSchema";
import { inputOf } from "../../reference/jsonSchema";
import type { DeclaredName } from "../publicName";
import { inputNames } from "./schemaNames";

const namesOfFile = (file: string, schema: z.ZodType): readonly DeclaredName[] => [
  { text: file },
  ...inputNames(file, inputOf(schema)),
];

/** Reads the keys of the configuration files from their schemas. */
export const settingNames = (): readonly DeclaredName[] => [
  ...namesOfFile("relayer.yaml", documentSchema),
  ...namesOfFile("site.yaml", siteSchema),
  ...namesOfFile(GAME_FILE, sourceSchema),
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
