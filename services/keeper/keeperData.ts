import { STORE_SCHEMA } from "../../relayer/store/storeSchema";
import { database } from "../../runtime/backup/dataItems";
import { withSchemas } from "../../runtime/sql/checkDatabase";
import type { ServiceStorage } from "../site/serviceStorage";
import { JOBS } from "./apps/jobs";
import type { KeeperConfig } from "./keeperConfig";

const JOB_SCHEMAS = JOBS.flatMap(({ schema }) => schema ?? []);

export const STORAGE: ServiceStorage<KeeperConfig> = {
  data: ({ sqlite }) => database({ sqlite }, withSchemas(STORE_SCHEMA, ...JOB_SCHEMAS)),
};
