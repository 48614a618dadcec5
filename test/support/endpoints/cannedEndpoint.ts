import { listenForRpc, type Listening } from "./loopback";

/** Starts a JSON-RPC endpoint with a fixed answer per method. */
export async function startCannedEndpoint(
  responses: Readonly<Record<string, unknown>>,
  onAsked: (method: string) => void = () => undefined,
): Promise<Listening> {
  return listenForRpc(async ({ method }) => {
    onAsked(method);
    return responses[method];
  });
}
