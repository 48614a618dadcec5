import { withSchemas } from "../../runtime/sql/checkDatabase";
import { databaseStorage } from "../site/serviceStorage";
import { IDENTITY } from "./declaration";
import { IDENTITY_SCHEMA } from "./records";

export const STORAGE = databaseStorage(IDENTITY, withSchemas(IDENTITY_SCHEMA));
