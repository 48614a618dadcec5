import type { FastifyInstance } from "fastify";
import { HttpError } from "./httpError";

/** Maximum number of arrays and objects in a body, which also bounds its depth. */
const MAX_CONTAINERS = 512;
const MAX_COMMAS = 4_096;

/**
 * Makes a server refuse a JSON body with too many values before it is parsed. The time to parse JSON depends on the
 * number of its values far more than on its size, so a route that allows large strings needs this limit as well.
 * Brackets and commas within strings count too.
 */
export function boundJsonBodies(app: FastifyInstance): void {
  const parse = app.getDefaultJsonParser("error", "error");
  app.addContentTypeParser<string>("application/json", { parseAs: "string" }, (request, body, done) => {
    if (!exceeds(body, /[[{]/g, MAX_CONTAINERS) && !exceeds(body, /,/g, MAX_COMMAS)) {
      return void parse(request, body, done);
    }
    done(new HttpError(413, "OVERSIZED", "The JSON body has too many values. Send smaller requests."));
  });
}

function exceeds(text: string, pattern: RegExp, max: number): boolean {
  for (let count = 0; count <= max; count++) if (!pattern.test(text)) return false;
  return true;
}
