import type { FastifyInstance } from "fastify";
import * as z from "zod";
import { TOKENS_PATH, TOKEN_COOKIE } from "../../protocol/api/tokens";
import { clientOf, isCrossOrigin } from "../../runtime/http/client";
import { parseRequest, tokenRequired } from "../../runtime/http/httpError";
import type { TokenIssuer } from "./tokenIssuer";

const MAX_BODY_BYTES = 2_048;

const hex = z.string().regex(/^([0-9a-f]{2}){1,32}$/, "expected lowercase hex");
const purchaseBody = z.object({
  challenge: z.strictObject({
    parameters: z.strictObject({
      algorithm: z.string(),
      cost: z.int(),
      keyLength: z.int(),
      nonce: hex,
      salt: hex,
      keyPrefix: hex,
      keySignature: hex,
      data: z.strictObject({ issuedAt: z.int(), isHard: z.boolean() }),
    }),
    signature: hex,
  }),
  solution: z.object({ counter: z.int(), derivedKey: hex }),
});

/** Registers the routes that sell client tokens. See docs/specification/services/web.md#client-tokens. */
export function addTokenRoutes(app: FastifyInstance, issuer: TokenIssuer): void {
  app.get(TOKENS_PATH, async (request, reply) => {
    reply.header("cache-control", "no-store");
    if (clientOf(request).token === undefined) throw tokenRequired();
    return {};
  });
  app.get(`${TOKENS_PATH}/challenge`, async (request, reply) => {
    reply.header("cache-control", "no-store");
    return issuer.challenge(clientOf(request));
  });
  app.post(TOKENS_PATH, { bodyLimit: MAX_BODY_BYTES }, async (request, reply) => {
    const { challenge, solution } = parseRequest(purchaseBody, request.body);
    const { token, expiresIn } = await issuer.redeem(clientOf(request), challenge, solution);
    // Another origin must not choose a visitor's token, because it could then use up that token's limits.
    if (!isCrossOrigin(request.headers)) {
      reply.header(
        "set-cookie",
        `${TOKEN_COOKIE}=${token}; Max-Age=${expiresIn}; Path=/; Secure; HttpOnly; SameSite=Strict`,
      );
    }
    return reply.header("cache-control", "no-store").send({ token, expiresIn });
  });
}
