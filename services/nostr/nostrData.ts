import { EXTRA_CONNECTIONS } from "../../relayer/app/doctor/connectionFindings";
import { withSchemas } from "../../runtime/sql/checkDatabase";
import { SERVICE_CONNECTIONS } from "../../runtime/sql/openEngine";
import { databaseStorage } from "../site/serviceStorage";
import { NOSTR } from "./declaration";
import { NOSTR_SCHEMA } from "./storage/eventTables";

export const STORAGE = databaseStorage(NOSTR, withSchemas(NOSTR_SCHEMA), SERVICE_CONNECTIONS + EXTRA_CONNECTIONS);
