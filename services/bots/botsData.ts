import { plainFiles } from "../../runtime/backup/dataItems";
import { withSchemas } from "../../runtime/sql/checkDatabase";
import { databaseStorage, type ServiceStorage } from "../site/serviceStorage";
import { BOTS_SCHEMA } from "./botTables";
import type { BotsConfig } from "./botsConfig";
import { BOTS } from "./declaration";

const DATABASE = databaseStorage(BOTS, withSchemas(BOTS_SCHEMA));

export const STORAGE: ServiceStorage<BotsConfig> = {
  ...DATABASE,
  data: (config) => [plainFiles(config.keyFile), ...DATABASE.data(config)],
};
