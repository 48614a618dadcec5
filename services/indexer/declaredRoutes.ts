import { SERVICE_ROUTES, type Routes } from "../../runtime/declared/routes";

/** The indexer's routes outside `/api`. The others have their descriptions in api/routes, beside their handlers. */
export const INDEXER_ROUTES: Routes = {
  "GET /openapi.json": "Returns the OpenAPI document of the routes under `/api`.",
  "GET /ready": "Responds with 200 if the index is up to date, and otherwise with 503 and a list of `reasons`.",
  ...SERVICE_ROUTES,
};
