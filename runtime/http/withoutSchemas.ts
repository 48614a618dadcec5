const reject = (): never => {
  throw new Error("requests are checked by zod: routes have no JSON schemas");
};

/** Keeps Fastify from loading its compilers for JSON schemas, which takes a quarter of a process's start. */
export const WITHOUT_SCHEMAS = { compilersFactory: { buildValidator: reject, buildSerializer: reject } } as const;
