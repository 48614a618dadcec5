import type { LocalNode } from "../../devnet/nodes/nodes";
import { FaultyEndpoint, type Fault } from "../../test/support/endpoints/faultyEndpoint";
import { ENDPOINTS, type ChainName } from "./schedule";

interface Place {
  readonly process: string;
  readonly chain: string;
}

/**
 * Faults injected into a group of RPC endpoints. `isAt` selects the affected processes and chains, and `faults` lists
 * the faults for each of their endpoints.
 */
interface Misbehaviour {
  readonly isAt: (place: Place) => boolean;
  readonly faults: readonly (readonly Fault[])[];
}

/**
 * Gives each process its own RPC endpoints for each chain. Every endpoint is a fault-injecting proxy in front of the
 * chain's single node.
 */
export class Endpoints {
  private readonly made = new Map<Place, readonly FaultyEndpoint[]>();
  private readonly present = new Set<Misbehaviour>();

  /** Creates the RPC endpoints that a process uses for a chain, and returns their URLs. */
  async make(process: string, chain: { readonly name: string; readonly node: LocalNode }): Promise<readonly string[]> {
    const made = await Promise.all(Array.from({ length: ENDPOINTS }, () => FaultyEndpoint.before(chain.node.url)));
    this.made.set({ process, chain: chain.name }, made);
    return made.map(({ url }) => url);
  }

  /** Injects faults into a process's RPC endpoints for the given chains. Returns a function that removes the faults. */
  disturb(process: string, chains: readonly ChainName[], faults: Misbehaviour["faults"]): () => void {
    return this.begin({
      isAt: (place) => place.process === process && chains.some((one) => one === place.chain),
      faults,
    });
  }

  /** Injects a fault into all RPC endpoints of a chain. Returns a function that removes the fault. */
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

  /** Total number of requests that all endpoints have received. */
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
