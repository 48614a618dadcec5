import { LOCAL } from "./differences";

/** The parts of the sequencer's configuration that depend on the local network. */
export interface SequencerFileOptions {
  readonly chain: Record<string, unknown>;
  readonly rollup: Record<string, unknown>;
  /** Games whose players the site sponsors. */
  readonly sponsored: readonly number[];
  /** Settings that replace the local network's under `rollup.sequencer`. */
  readonly settings?: object | undefined;
  readonly privateKey: string;
  readonly port: number;
  readonly peers: readonly string[];
}

/** Returns the configuration of a standalone sequencer without a site, for tests and tools that stop or disrupt it. */
export function sequencerFile(options: SequencerFileOptions): object {
  const { chain, rollup, sponsored, settings, privateKey, port, peers } = options;
  return {
    operator: "sequencer",
    roles: { sequencer: true },
    send: true,
    chains: [chain],
    rollup: { ...rollup, sequencer: { directory: "log", ...LOCAL.sequencer, quotas: { sponsored }, ...settings } },
    sender: { privateKey },
    store: { sqlite: "sequencer.sqlite" },
    api: { host: "127.0.0.1", port, publicUrl: `http://127.0.0.1:${port}`, proxies: ["127.0.0.1"] },
    peers: { static: peers },
  };
}
