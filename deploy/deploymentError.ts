/** Thrown when a deployment cannot start or continue. The message says what to do. */
export class DeploymentError extends Error {
  /** The parameter or environment variable at fault, where there is one. */
  readonly key: string | undefined;

  constructor(message: string, options: { readonly key?: string; readonly cause?: unknown } = {}) {
    super(options.key === undefined ? message : `${options.key}: ${message}`, { cause: options.cause });
    this.name = "DeploymentError";
    this.key = options.key;
  }
}

/** Throws a `DeploymentError` for an invalid parameter. The message is printed after "KEY: ". */
export function throwInvalid(key: string, message: string): never {
  throw new DeploymentError(message, { key });
}
