export interface RpcCall {
  readonly method: string;
  readonly params?: readonly unknown[];
}

/** The names of contracts and functions, by lowercase address or selector. */
export type Names = ReadonlyMap<string, string>;

const SELECTOR_LENGTH = 10;

function subjectOf({ method, params: [first] = [] }: RpcCall): string | undefined {
  switch (method) {
    case "eth_call": {
      const { data, input } = first as { readonly data?: string; readonly input?: string };
      return (data ?? input)?.slice(0, SELECTOR_LENGTH);
    }
    case "eth_getProof":
      return (first as string).toLowerCase();
    case "eth_getLogs":
      return (first as { readonly toBlock?: string }).toBlock === "latest" ? "to latest" : "of known blocks";
    case "eth_getBlockByNumber":
      return (first as string).startsWith("0x") ? "by number" : (first as string);
    default:
      return undefined;
  }
}

/** Describes a call by its method and by the view, contract or block that it reads. */
export function requestKind(call: RpcCall, names: Names): string {
  const subject = subjectOf(call);
  return subject === undefined ? call.method : `${call.method} ${names.get(subject) ?? subject}`;
}
