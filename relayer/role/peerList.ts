import { peerRequest, type PeerRequest, type PeerSettings } from "./peerRequest";

/** Endpoints of other operators, from the configuration and the registry. */
export class PeerList {
  private registered: readonly string[] = [];
  private listener: ((endpoints: readonly string[]) => void) | undefined;

  constructor(private readonly config: Required<PeerSettings>) {}

  /** Replaces the registered endpoints. */
  announce(endpoints: readonly string[]): void {
    this.registered = endpoints;
    this.listener?.(endpoints);
  }

  /** Calls `listener` with the registered endpoints, now and at each change. It replaces an earlier listener. */
  watch(listener: (endpoints: readonly string[]) => void): void {
    this.listener = listener;
    listener(this.registered);
  }

  /** Returns a function that lists the present peers. It makes one for each endpoint, and for those of `more`. */
  madeBy<Peer>(
    make: (endpoint: string, request: PeerRequest) => Peer,
    more: readonly string[] = [],
  ): () => readonly Peer[] {
    const request = peerRequest(this.config, more);
    let known: ReadonlyMap<string, Peer> = new Map();
    return () => {
      const { api, peers } = this.config;
      const others = [...peers.static, ...this.registered].filter((endpoint) => endpoint !== api.publicEndpoint);
      const wanted = new Set([...others, ...more]);
      known = new Map([...wanted].map((endpoint) => [endpoint, known.get(endpoint) ?? make(endpoint, request)]));
      return [...known.values()];
    };
  }
}
