const reject = (): never => {
  throw new Error("Routes must not declare JSON schemas. Validate requests with zod instead.");
};

/**
 * Fastify option that stops it from loading its JSON schema compilers, which account for a quarter of a process's
 * startup time.
 */
export const WITHOUT_SCHEMAS = { compilersFactory: { buildValidator: reject, buildSerializer: reject } } as const;
