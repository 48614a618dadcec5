import { ContractRevert, RelayerError } from "../errors";

/**
 * An error represented as plain data. Sending an `Error` between threads directly would lose its class, code and
 * context.
 */
export interface PackedError {
  readonly name: string;
  readonly message: string;
  readonly stack?: string | undefined;
  readonly cause?: PackedError;
  readonly relayer?: Pick<RelayerError, "code" | "retriable" | "alert" | "context">;
  readonly revertData?: string;
}

/** Longest chain of causes that is kept. */
const MAX_CAUSES = 8;

/** Packs any thrown value; never throws. */
export function packError(error: unknown, depth = 0): PackedError {
  if (!(error instanceof Error)) return { name: "Error", message: String(error) };
  const { name, message, stack, cause } = error;
  return {
    name,
    message,
    stack,
    ...(cause !== undefined && depth < MAX_CAUSES && { cause: packError(cause, depth + 1) }),
    ...(error instanceof ContractRevert && { revertData: error.data }),
    ...(error instanceof RelayerError && {
      relayer: { code: error.code, retriable: error.retriable, alert: error.alert, context: copyable(error.context) },
    }),
  };
}

export function unpackError({ name, message, stack, cause, relayer, revertData }: PackedError): Error {
  const options = cause === undefined ? {} : { cause: unpackError(cause) };
  let error = new Error(message, options);
  if (relayer !== undefined) error = new RelayerError(relayer.code, message, { ...relayer, ...options });
  if (revertData !== undefined) error = new ContractRevert(revertData, message);
  return Object.assign(error, { name }, stack !== undefined && { stack });
}

/**
 * Returns a copy of an error's context, or an empty object if it contains a value that cannot be cloned, such as a
 * function.
 */
function copyable(context: RelayerError["context"]): RelayerError["context"] {
  try {
    return structuredClone(context);
  } catch {
    return {};
  }
}
