import type { JsonRpcApiProvider, Provider } from "ethers";

/**
 * Wraps a provider, and shows its raw JSON-RPC requests to `intercept` first. That function can throw, return a result,
 * or return undefined to pass the request on.
 */
export function intercepting(
  provider: Provider,
  intercept: (method: string, params: readonly unknown[]) => unknown,
): Provider {
  const send = async (method: string, params: unknown[]): Promise<unknown> => {
    const result = await intercept(method, params);
    return result === undefined ? (provider as JsonRpcApiProvider).send(method, params) : result;
  };
  return new Proxy(provider, {
    get: (target, key, proxy): unknown => (key === "send" ? send : Reflect.get(target, key, proxy)),
  });
}
