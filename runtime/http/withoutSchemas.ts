const reject = (): never => {
  throw new Error("Routes must not declare JSON schemas. Validate requests with zod instead.");
};

/** Keeps Fastify from loading its compilers for JSON schemas, which takes a quarter of a process's start. */
export const WITHOUT_SCHEMAS = { compilersFactory: { buildValidator: reject, buildSerializer: reject } } as const;
