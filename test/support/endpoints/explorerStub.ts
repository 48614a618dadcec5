import { text } from "node:stream/consumers";
import { listen } from "./loopback";

/** Parameters of a received call, from query and form; the form takes precedence. */
export type ExplorerCall = Readonly<Record<string, string>>;

export interface ExplorerStub {
  readonly url: string;
  readonly calls: readonly ExplorerCall[];
  /** Submitted sources by address. */
  readonly sources: ReadonlyMap<string, ExplorerCall>;
  stop(): Promise<void>;
}

export interface ExplorerBehaviour {
  readonly apiKey: string;
  readonly chainId: string;
  /**
   * Overrides the stub's answer unless it returns undefined. `count` is the number of calls of this action for this
   * subject.
   */
  readonly override?: (call: ExplorerCall, count: number) => unknown;
}

export const responseOf = (result: unknown, status = "1"): unknown => ({
  status,
  message: status === "1" ? "OK" : "NOTOK",
  result,
});

/**
 * Starts a stub of Etherscan's API version 2 for sources. It refuses other keys and chains, and verifies at the second
 * request.
 */
export async function startExplorerStub({ apiKey, chainId, override }: ExplorerBehaviour): Promise<ExplorerStub> {
  const calls: ExplorerCall[] = [];
  const sources = new Map<string, ExplorerCall>();
  const asked = new Map<string, number>();

  const respond = (call: ExplorerCall): unknown => {
    const subject = `${call.action} ${call.address ?? call.contractaddress ?? call.guid}`;
    const count = (asked.get(subject) ?? 0) + 1;
    asked.set(subject, count);
    if (call.apikey !== apiKey) return responseOf("Invalid API Key (#err2)|REDACTED", "0");
    if (call.chainid !== chainId) return responseOf("Missing or unsupported chainid parameter", "0");
    const own = override?.(call, count);
    if (own !== undefined) return own;
    switch (call.action) {
      case "getsourcecode":
        return responseOf([{ SourceCode: sources.get(call.address ?? "")?.sourceCode ?? "" }]);
      case "verifysourcecode":
        sources.set(call.contractaddress ?? "", call);
        return responseOf(`receipt-${call.contractaddress}`);
      case "checkverifystatus":
        return count === 1 ? responseOf("Pending in queue", "0") : responseOf("Pass - Verified");
      default:
        return responseOf("Error! Missing Or invalid Action name", "0");
    }
  };

  const { url, stop } = await listen((request, response) => {
    void text(request).then((body) => {
      const { searchParams } = new URL(request.url ?? "", "http://127.0.0.1");
      const call = { ...Object.fromEntries(searchParams), ...Object.fromEntries(new URLSearchParams(body)) };
      calls.push(call);
      response.setHeader("content-type", "application/json");
      response.end(JSON.stringify(respond(call)));
    });
  });
  return { url: `${url}/v2/api`, calls, sources, stop };
}
