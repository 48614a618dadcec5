import { withSchemas } from "../../runtime/sql/checkDatabase";
import { SERVICE_CONNECTIONS } from "../../runtime/sql/openEngine";
import { databaseStorage } from "../site/serviceStorage";
import { RUNS_SCHEMA } from "./daily/runStore";
import { WEB } from "./declaration";
import { INVITATIONS_SCHEMA } from "./invitations/invitationStore";

/** The web server has one pool for invitations, and one for daily runs. */
export const STORAGE = databaseStorage(WEB, withSchemas(INVITATIONS_SCHEMA, RUNS_SCHEMA), 2 * SERVICE_CONNECTIONS);
