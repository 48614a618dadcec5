import { expect } from "chai";
import { READINESS_ROUTES } from "../../runtime/declared/routes";
import { DECLARATIONS } from "../../services/supervisor/declarations";
import { indexerRouteNames } from "../../tools/names/readers/indexerRoutes";
import { isRoute, routeText } from "../../tools/names/readers/routeText";
import { serverRouteNames } from "../../tools/names/readers/serverRoutes";
import { Sources } from "../../tools/names/sources";
import { LONG_TIMEOUT_MS } from "../../tools/testWorkers";

/** Matches the routes of the web app's own files, such as its icons. */
const APP_FILE = /^web GET \/[\w-]+\.\w+$/;
/** What the search of the sources finds apart from the routes of an API. */
const NOT_DECLARED = [
  // This is the loop over the indexer's route definitions, from which its OpenAPI document is generated.
  "indexer GET /api*",
  // One loop registers pairs of a method and a path, of which the search finds every combination.
  "identity POST /identity/.well-known/openid-configuration",
  "identity POST /identity/jwks",
  "identity GET /identity/token",
];

/** Returns a declared route as the search names it, which is after the folder whose code registers it. */
function nameOf(program: string, route: string): string {
  const [method = "", path = ""] = route.split(" ");
  const isRelayers = program === "sequencer" || (program === "sponsor" && route in READINESS_ROUTES);
  return routeText(isRelayers ? "relayer" : program, method === "WS" ? "GET" : method, path);
}

describe("Declared routes", () => {
  it("are exactly those that each server's code registers, apart from the indexer's OpenAPI routes", () => {
    const excluded = new Set([...NOT_DECLARED, ...indexerRouteNames().map(({ text }) => text)]);
    const found = serverRouteNames(new Sources()).map(({ text }) => text);
    const registered = new Set(found.filter((name) => isRoute(name) && !APP_FILE.test(name))).difference(excluded);
    const declared = new Set(
      DECLARATIONS.flatMap(({ name, routes }) => Object.keys(routes).map((route) => nameOf(name, route))),
    );
    expect([...registered.difference(declared)], "registered but not declared").to.deep.equal([]);
    expect([...declared.difference(registered)], "declared but not registered").to.deep.equal([]);
  }).timeout(LONG_TIMEOUT_MS);
});
