import { setImmediate } from "node:timers/promises";
import { extendProvider } from "hardhat/config";
import { HARDHAT_NETWORK_NAME, ProviderWrapper } from "hardhat/plugins";
import type { RequestArguments } from "hardhat/types";
import { Mutex } from "../../sdk/mutex";

/** The time that the chain may work between two collections. It records a few megabytes of traces per millisecond. */
const BUSY_MS = 50;

async function collectResponses(): Promise<void> {
  // The last response is reachable until its promise chain has ended.
  await setImmediate();
  globalThis.gc?.({ type: "minor" });
  // Node.js runs the finalizers of native objects in the next turn of the event loop.
  await setImmediate();
}

/**
 * Frees the traces of the in-process chain promptly. The chain records every EVM step of a request, and keeps the record
 * in native memory until the response object is collected. V8 cannot see that memory, so gigabytes of it would build up
 * between two of its own collections. A collection of the young generation is enough, and is cheap.
 *
 * It also passes on one request at a time. The chain executes them one by one anyway, but it would start a thread for
 * each waiting request, and every thread holds on to the memory of the traces that it has recorded.
 */
class TraceReleasingProvider extends ProviderWrapper {
  private readonly mutex = new Mutex();
  private busyMs = 0;

  request(args: RequestArguments): Promise<unknown> {
    return this.mutex.runExclusive(() => this.collectAndRequest(args));
  }

  private async collectAndRequest(args: RequestArguments): Promise<unknown> {
    if (this.busyMs > BUSY_MS) {
      this.busyMs = 0;
      await collectResponses();
    }
    const start = performance.now();
    try {
      return await this._wrappedProvider.request(args);
    } finally {
      this.busyMs += performance.now() - start;
    }
  }
}

// Only the processes that run tests have access to the garbage collector.
if (globalThis.gc !== undefined) {
  extendProvider((provider, _config, network) =>
    network === HARDHAT_NETWORK_NAME ? new TraceReleasingProvider(provider) : provider,
  );
}
