import { fork, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { buildSync } from "esbuild";
import { channelId } from "../../../../protocol/game/channel";
import type { ChannelClient } from "../../../../sdk/channel/channelClient";
import { decodeRecord } from "../../../../sdk/channel/record";
import { FileStore } from "../../../../sdk/store/fileStore";
import { PeerLink } from "../../../../sdk/transport/peerLink";
import { ProcessTransport } from "../../../support/games/processTransport";
import type { Transport } from "../../../../sdk/transport/transport";
import { heapOf, take } from "../../../support/games/countdown";
import { VENUE, channelOf, join as joinChannel } from "../../../support/games/channelPlayers";
import { Witness } from "../../../support/games/witness";

const CHILD = join(__dirname, "mortalPlayer.ts");
const channel = channelOf(2);
const ID = channelId(channel, VENUE);
/** Limit of restarts. Each life of the child ends at a later point, until it survives two rounds. */
const LIVES = 28;
const SETUPS = ["0x03", "0x0301"] as const;

/** Wraps the current connection, and records the child's signatures by version. */
class ChildWitness extends Witness implements Transport {
  private current: ProcessTransport | undefined;
  private textListener: (text: string) => void = () => undefined;
  private openListener: () => void = () => undefined;

  connect(child: ChildProcess): void {
    const transport = new ProcessTransport(child);
    this.current = transport;
    transport.onText((text) => this.textListener(this.note(text)));
    transport.onOpen(() => this.openListener());
  }

  send(text: string): void {
    this.current?.send(text);
  }

  onText(listener: (text: string) => void): void {
    this.textListener = listener;
  }

  onOpen(listener: () => void): void {
    this.openListener = listener;
  }

  close(): void {
    this.current?.close();
  }
}

describe("ChannelClient: a process killed at successive points of storing and sending", () => {
  let folder: string;
  let bundle: string;
  let child: ChildProcess | undefined;

  before(() => {
    folder = mkdtempSync(join(tmpdir(), "channel-crash-"));
    bundle = join(folder, "child.cjs");
    const external = ["secp256k1", "secp256k1/bindings.js"];
    buildSync({ entryPoints: [CHILD], outfile: bundle, bundle: true, platform: "node", external });
  });

  after(() => {
    child?.kill("SIGKILL");
    rmSync(folder, { recursive: true, force: true });
  });

  it("never signs two states with the same version, stores each signature before sending it, and resumes play after a restart [CLIENT-1]", async () => {
    const witness = new ChildWitness(1);
    const { seen } = witness;
    const { client } = await joinChannel(channel, 0, new Map([[1, new PeerLink(witness)]]));
    const stopped = new AbortController();
    const played = playOn(client, stopped.signal);
    let survived = 0;
    for (let life = 1; life <= LIVES; life++) {
      const before = client.state.version;
      child = fork(bundle, { env: { ...process.env, NODE_OPTIONS: "", FOLDER: folder, CRASH_AT: `${life}` } });
      const exited = once(child, "exit");
      witness.connect(child);
      await exited;
      if (client.state.version > before) survived += 1;

      const store = await FileStore.open(folder);
      const text = await store.load(ID);
      await store.close();
      const record = text === undefined ? undefined : decodeRecord(text);
      const stored = [record?.agreed, record?.pending].map((each) => [each?.state.version, each?.signatures[1]]);
      const newest = [...seen.keys()].map(BigInt).sort((a, b) => (a < b ? 1 : -1))[0];
      witness.check();
      if (newest !== undefined) {
        const [signature] = seen.get(`${newest}`) as Set<string>;
        const known = stored.some(([version, own]) => version !== undefined && version === newest && own === signature);
        const isPast = record !== undefined && record.agreed.state.version > newest;
        expect(known || isPast, `version ${newest} is stored`).to.equal(true);
      }
    }
    stopped.abort();
    await played;
    expect(survived).to.be.greaterThan(LIVES / 3);
    expect(Number(client.state.version)).to.be.greaterThan(LIVES / 2);
  });
});

/** Plays participant 0: begins rounds, moves, and settles finished ones. */
async function playOn(client: ChannelClient, signal: AbortSignal): Promise<void> {
  for (let round = 0; !signal.aborted;) {
    const { gameState } = client.state;
    try {
      if (gameState === "0x") await client.begin({ stake: 1n, setup: SETUPS[round++ % 2] as string }, signal);
      else if (heapOf(gameState) === 0) await client.settle(signal);
      else await client.play(take(1), signal);
    } catch {
      // It is not its turn, or the other process is dead.
      await new Promise((resolve) => setTimeout(resolve, 5));
    }
  }
}
