import { withSchemas } from "../../runtime/sql/checkDatabase";
import { SERVICE_CONNECTIONS } from "../../runtime/sql/openEngine";
import { databaseStorage } from "../site/serviceStorage";
import { PUSH } from "./declaration";
import { PUSH_SCHEMA } from "./pushStore";

/** The service has a second pool, for the web server's invitations. */
export const STORAGE = databaseStorage(PUSH, withSchemas(PUSH_SCHEMA), 2 * SERVICE_CONNECTIONS);
