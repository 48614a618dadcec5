import type { LocalNode } from "../../devnet/nodes/nodes";
import { FaultyEndpoint, type Fault } from "../../test/support/endpoints/faultyEndpoint";
import { ENDPOINTS, type ChainName } from "./schedule";

interface Place {
  readonly process: string;
  readonly chain: string;
}

/** A disturbance of some processes' endpoints, with the faults of each endpoint. */
interface Misbehaviour {
  readonly isAt: (place: Place) => boolean;
  readonly faults: readonly (readonly Fault[])[];
}

/** Endpoints for each process and chain, as proxies of the chain's one node. */
export class Endpoints {
  private readonly made = new Map<Place, readonly FaultyEndpoint[]>();
  private readonly present = new Set<Misbehaviour>();

  /** Creates a process's endpoints of a chain; returns their URLs. */
  async make(process: string, chain: { readonly name: string; readonly node: LocalNode }): Promise<readonly string[]> {
    const made = await Promise.all(Array.from({ length: ENDPOINTS }, () => FaultyEndpoint.before(chain.node.url)));
    this.made.set({ process, chain: chain.name }, made);
    return made.map(({ url }) => url);
  }

  /** Makes a process's endpoints of some chains misbehave; the returned function ends that. */
  disturb(process: string, chains: readonly ChainName[], faults: Misbehaviour["faults"]): () => void {
    return this.begin({
      isAt: (place) => place.process === process && chains.some((one) => one === place.chain),
      faults,
    });
  }

  /** Makes all endpoints of a chain misbehave; the returned function ends that. */
  disturbAll(chain: ChainName, fault: Fault): () => void {
    const faults = Array.from({ length: ENDPOINTS }, () => [fault]);
    return this.begin({ isAt: (place) => place.chain === chain, faults });
  }

  private begin(misbehaviour: Misbehaviour): () => void {
    this.present.add(misbehaviour);
    this.apply();
    return () => {
      this.present.delete(misbehaviour);
      this.apply();
    };
  }

  private apply(): void {
    for (const [place, endpoints] of this.made) {
      const here = [...this.present].filter(({ isAt }) => isAt(place));
      endpoints.forEach((endpoint, index) => endpoint.set(...here.flatMap(({ faults }) => faults[index] ?? [])));
    }
  }

  /** Total number of requests. */
  get calls(): number {
    let sum = 0;
    for (const endpoints of this.made.values()) {
      for (const { calls } of endpoints) for (const count of calls.values()) sum += count;
    }
    return sum;
  }

  async stop(): Promise<void> {
    await Promise.all([...this.made.values()].flat().map((endpoint) => endpoint.stop()));
  }
}
