import { isDeepStrictEqual } from "node:util";
import { orAborted } from "../../runtime/async/abort";
import { peerRequest, type PeerRequest, type PeerSettings } from "./peerRequest";

/** The public URLs of other operators, taken from the configuration and the validator registry. */
export class PeerList {
  private registered: readonly string[] | undefined;
  /** Resolves at the next change of the registered URLs. */
  private change = Promise.withResolvers<void>();
  private listener: ((peerUrls: readonly string[]) => void) | undefined;

  constructor(private readonly config: Required<PeerSettings>) {}

  /**
   * This relayer's place among all relayers that it knows, from 0 to below 1. They sort the same URLs, so their places
   * are evenly spaced.
   */
  get turn(): number {
    const { api, peers } = this.config;
    const own = api.publicUrl ?? "";
    const urls = [...new Set([own, ...peers.static, ...(this.registered ?? [])])].sort();
    return urls.indexOf(own) / urls.length;
  }

  /** Replaces the list of URLs obtained from the registry. */
  announce(peerUrls: readonly string[]): void {
    if (isDeepStrictEqual(peerUrls, this.registered)) return;
    this.registered = peerUrls;
    this.change.resolve();
    this.change = Promise.withResolvers();
    this.listener?.(peerUrls);
  }

  /** Resolves once the registry has been read for the first time, or immediately if peers do not come from it. */
  async listed(signal: AbortSignal): Promise<void> {
    if (this.config.peers.fromRegistry && this.registered === undefined) await this.untilChanged(signal);
  }

  /** Resolves when the registered URLs next change. */
  untilChanged(signal: AbortSignal): Promise<void> {
    return orAborted(this.change.promise, signal);
  }

  /** Calls `listener` with the registered URLs once they are known, and after every change. Replaces any other. */
  watch(listener: (peerUrls: readonly string[]) => void): void {
    this.listener = listener;
    if (this.registered !== undefined) listener(this.registered);
  }

  /**
   * Returns a function that lists the current peers. `make` is called once for each peer URL, including the additional
   * URLs in `more`.
   */
  madeBy<Peer>(
    make: (publicUrl: string, request: PeerRequest) => Peer,
    more: readonly string[] = [],
  ): () => readonly Peer[] {
    const request = peerRequest(this.config, more);
    let known: ReadonlyMap<string, Peer> = new Map();
    return () => {
      const { api, peers } = this.config;
      const others = [...peers.static, ...(this.registered ?? [])].filter((publicUrl) => publicUrl !== api.publicUrl);
      const wanted = new Set([...others, ...more]);
      known = new Map([...wanted].map((publicUrl) => [publicUrl, known.get(publicUrl) ?? make(publicUrl, request)]));
      return [...known.values()];
    };
  }
}
