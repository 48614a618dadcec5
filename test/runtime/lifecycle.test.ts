import { expect } from "chai";
import { EventEmitter, once } from "node:events";
import { Writable } from "node:stream";
import { RelayerError } from "../../runtime/errors";
import { runUntilStopped } from "../../runtime/lifecycle";
import { createLog, type Log } from "../../runtime/log/log";
import { withoutCredentials } from "../../runtime/secretUrl";

function collectingLog(): { readonly log: Log; readonly lines: Record<string, unknown>[] } {
  const lines: Record<string, unknown>[] = [];
  const sink = new Writable({
    write(chunk: Buffer, _encoding, done) {
      lines.push(JSON.parse(chunk.toString()) as Record<string, unknown>);
      done();
    },
  });
  return { log: createLog({ operator: "test", level: "debug" }, sink), lines };
}

const untilAborted = (signal: AbortSignal): Promise<unknown> => once(signal, "abort");

describe("Relayer lifecycle: runUntilStopped and logging", () => {
  it("runs the beforeStop hook once before aborting tasks, and still stops if the hook throws", async () => {
    const signals = new EventEmitter();
    const seen = new Array<string>();
    const beforeStop = async (): Promise<void> => {
      await new Promise((resolve) => setImmediate(resolve));
      seen.push("before");
      throw new Error("layer 1 is down");
    };
    const part = (signal: AbortSignal) => untilAborted(signal).then(() => seen.push("aborted"));
    const running = runUntilStopped([part], [], { log: collectingLog().log, drainMs: 5_000, signals, beforeStop });
    for (const name of ["SIGINT", "SIGTERM"]) signals.emit(name);
    expect([await running, seen]).to.deep.equal([0, ["before", "aborted"]]);
  });

  for (const [title, names, expected] of [
    ["keeps its tasks running after SIGTERM until finish has resolved", ["SIGTERM", "SIGTERM"], ["began", "finished"]],
    ["stops waiting for finish if SIGINT follows SIGTERM", ["SIGTERM", "SIGINT"], ["began"]],
    ["does not run finish after SIGINT", ["SIGINT"], []],
  ] as const) {
    it(title, async () => {
      const signals = new EventEmitter();
      const seen: string[] = [];
      const finish = async (): Promise<void> => {
        seen.push("began");
        await new Promise((resolve) => setImmediate(resolve));
        seen.push("finished");
      };
      const part = (signal: AbortSignal) => untilAborted(signal).then(() => seen.push("aborted"));
      const running = runUntilStopped([part], [], { log: collectingLog().log, drainMs: 5_000, signals, finish });
      for (const name of names) signals.emit(name);
      expect([await running, seen]).to.deep.equal([0, [...expected, "aborted"]]);
    });
  }

  for (const name of ["SIGTERM", "SIGINT"]) {
    it(`waits for running tasks, then closes resources in order on ${name}`, async () => {
      const signals = new EventEmitter();
      const seen: string[] = [];
      const close = (part: string) => ({ name: part, close: async () => void seen.push(part) });
      const running = runUntilStopped(
        [
          async (signal) => {
            await untilAborted(signal);
            await new Promise((resolve) => setImmediate(resolve));
            seen.push("drained");
          },
        ],
        [close("api"), close("store")],
        { log: collectingLog().log, drainMs: 5_000, signals },
      );
      signals.emit(name);
      signals.emit(name);
      expect(await running).to.equal(0);
      expect(seen).to.deep.equal(["drained", "api", "store"]);
      expect(signals.listenerCount(name)).to.equal(0);
    });
  }

  it("closes resources and returns exit code 1 if a task outlasts the drain timeout", async () => {
    const signals = new EventEmitter();
    let closed = false;
    const running = runUntilStopped(
      [() => new Promise(() => undefined)],
      [
        {
          name: "store",
          close: async () => {
            closed = true;
          },
        },
      ],
      { log: collectingLog().log, drainMs: 10, signals },
    );
    signals.emit("SIGTERM");
    expect(await running).to.equal(1);
    expect(closed).to.equal(true);
  });

  it("logs the errors, closes the remaining resources and returns exit code 1 if a task and a close call fail", async () => {
    const { log, lines } = collectingLog();
    let closed = false;
    const code = await runUntilStopped(
      [() => Promise.reject(new RelayerError("STORE_INCOMPATIBLE", "newer", { context: { storeVersion: 9n } }))],
      [
        { name: "api", close: () => Promise.reject(new Error("stuck")) },
        {
          name: "store",
          close: async () => {
            closed = true;
          },
        },
      ],
      { log, drainMs: 10, signals: new EventEmitter() },
    );
    expect(code).to.equal(1);
    expect(closed).to.equal(true);
    expect(lines.map((line) => line.msg)).to.deep.equal(["stopped by an error", "part not closed", "stopped"]);
    expect(lines[0]?.error).to.deep.include({ code: "STORE_INCOMPATIBLE", context: { storeVersion: "9" } });
  });

  it("aborts the other tasks if one fails, and closes resources only after they finish", async () => {
    const seen: string[] = [];
    const code = await runUntilStopped(
      [
        () => Promise.reject(new Error("one part")),
        async (signal) => {
          await untilAborted(signal);
          await new Promise((resolve) => setImmediate(resolve));
          seen.push("written");
        },
      ],
      [{ name: "store", close: async () => void seen.push("closed") }],
      { log: collectingLog().log, drainMs: 5_000, signals: new EventEmitter() },
    );
    expect(code).to.equal(1);
    expect(seen).to.deep.equal(["written", "closed"]);
  });

  it("keeps private keys and RPC URL credentials out of the log", () => {
    const { log, lines } = collectingLog();
    const url = "https://user:secret@rpc.example:8443/v3/secret?key=secret";
    log.info(
      { endpoint: url, nested: { urls: [url] }, privateKey: "secret", sender: { privateKey: "secret" } },
      "told",
    );
    log.warn({ error: new Error(`no answer from ${url}`, { cause: new Error(url) }) }, "failed");
    expect(JSON.stringify(lines)).not.to.include('secret"').and.not.to.include("secret@").and.not.to.include("v3");
    expect(lines[0]?.endpoint).to.equal("https://rpc.example:8443/…");
    expect(withoutCredentials("postgres://u:p@db:5432/relayer")).to.equal("postgres://db:5432/…");
    expect(withoutCredentials("http://127.0.0.1:8545: no answer")).to.equal("http://127.0.0.1:8545: no answer");
    expect(withoutCredentials("at http://127.0.0.1:8545 now")).to.equal("at http://127.0.0.1:8545 now");
  });
});
