import { UNKNOWN } from "../stringValues";

/** Matches a route in a code span, and captures a method that is given as an alternative, the method and the path. */
const ROUTE_SPAN = /(?:`([A-Z]+)` or )?`(?:([A-Z]+) )?(\/[^`?\s]*)[`?]/g;

/** Removes the names of a path's parameters, on which no client depends. */
const withoutParameters = (path: string): string => path.replace(/(?<=\/)(:\w+|\{\w+\}|<\w+>)/g, UNKNOWN);

/** Returns the name of a route, such as `relayer GET /attestations`. */
export const routeText = (server: string, method: string, path: string): string =>
  `${server} ${method.toUpperCase()} ${withoutParameters(path)}`;

/** Returns true for the name of a route, but not for those of its parameters and fields. */
export const isRoute = (name: string): boolean => /^\w+ [A-Z]+ [^ [?]+$/.test(name);

/**
 * Returns true if documents show a route in a code span. They may leave out the method of a GET route, and a first
 * segment that is the server's name.
 */
export function showsRoute(documents: string, route: string): boolean {
  const [server = "", method = "", path = ""] = route.split(" ");
  return [...documents.matchAll(ROUTE_SPAN)].some(([, otherMethod, shownMethod = "GET", shown = ""]) => {
    const paths = [shown, `/${server}${shown}`].map(withoutParameters);
    return [shownMethod, otherMethod].includes(method) && paths.includes(path);
  });
}
