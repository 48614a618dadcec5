/** An error that is returned to the client as a JSON-RPC error response. */
export class RpcFailure extends Error {
  constructor(
    message: string,
    readonly code = -32_000,
  ) {
    super(message);
  }
}

export function methodNotFound(method: string): RpcFailure {
  return new RpcFailure(`the method ${method} does not exist/is not available`, -32_601);
}
