import { expect } from "chai";
import { once } from "node:events";
import { MessageChannel } from "node:worker_threads";
import { ContractRevert, RelayerError } from "../../../runtime/errors";
import { ThreadEnded, ThreadLink, type Offered } from "../../../runtime/threads/threadLink";

const failureOf = (call: Promise<unknown>): Promise<unknown> =>
  call.then(
    () => expect.fail("it was answered"),
    (error: unknown) => error,
  );

describe("ThreadLink", () => {
  let channel: MessageChannel;
  beforeEach(() => {
    channel = new MessageChannel();
  });
  afterEach(() => channel.port1.close());

  function linked<Calls extends Offered>(calls: Calls) {
    return { near: new ThreadLink<Calls>(channel.port1, {}), far: new ThreadLink(channel.port2, calls) };
  }

  it("matches each response to its call, even if responses arrive out of order", async () => {
    let release = (): void => undefined;
    const { near } = linked({
      slow: () =>
        new Promise<bigint>((resolve) => {
          release = () => resolve(1n);
        }),
      twice: (value: bigint) => new Map([[value, 2n * value]]),
    });
    const slow = near.ask("slow");
    expect(await near.ask("twice", 4n)).to.deep.equal(new Map([[4n, 8n]]));
    release();
    expect(await slow).to.equal(1n);
  });

  it("sends the batched calls of one event loop tick in one message, and keeps their order with other calls", async () => {
    const calls: string[] = [];
    const note = (text: string): string => {
      calls.push(text);
      return text;
    };
    const batching = { names: ["often"] };
    const near = new ThreadLink<Record<"often" | "rarely", typeof note>>(channel.port1, {}, batching);
    new ThreadLink(channel.port2, { often: note, rarely: note }, batching);
    let messages = 0;
    channel.port2.on("message", () => {
      messages += 1;
    });
    expect(await Promise.all([near.ask("often", "a"), near.ask("often", "b")])).to.deep.equal(["a", "b"]);
    expect(messages).to.equal(1);
    near.tell("often", "c");
    await near.ask("rarely", "d");
    expect(calls).to.deep.equal(["a", "b", "c", "d"]);
  });

  it("preserves an error's class, code, context and cause across threads", async () => {
    const options = { retriable: true, alert: true, context: { number: 7n } };
    const { near } = linked({
      fail: () =>
        Promise.reject(new RelayerError("LOG_FAILED", "a", { ...options, cause: new ContractRevert("0x12", "b") })),
    });
    const error = (await failureOf(near.ask("fail"))) as RelayerError;
    expect(error)
      .to.be.instanceOf(RelayerError)
      .and.deep.include({ code: "LOG_FAILED", ...options });
    expect(error.cause).to.be.instanceOf(ContractRevert).and.include({ data: "0x12" });
  });

  it("rejects a call whose result or error cannot be cloned, and keeps serving later calls", async () => {
    const circular = new RelayerError("LOG_FAILED", "a", { context: { retry: () => 1 } });
    circular.cause = circular;
    const { near } = linked({ response: () => () => 1, fail: () => Promise.reject(circular), one: () => 1 });
    expect(await failureOf(near.ask("response"))).to.include({ name: "DataCloneError" });
    expect(await failureOf(near.ask("fail"))).to.include({ code: "LOG_FAILED" });
    expect(await near.ask("one")).to.equal(1);
  });

  it("aborts a call in both threads, and rejects it with the caller's abort reason", async () => {
    let aborted: Promise<unknown> | undefined;
    const { near } = linked({
      wait: (signal: AbortSignal) => {
        aborted = once(signal, "abort");
        return aborted;
      },
      one: () => 1,
    });
    const caller = new AbortController();
    const reason = new Error("enough");
    const waiting = failureOf(near.ask("wait", caller.signal));
    await near.ask("one");
    caller.abort(reason);
    expect(await waiting).to.equal(reason);
    expect(await aborted).to.have.length(1);
  });

  it("waits for running handlers when it ends, and rejects pending and later calls with ThreadEnded", async () => {
    let isOver = false;
    const wait = async (signal: AbortSignal): Promise<void> => {
      await once(signal, "abort");
      await new Promise(setImmediate);
      isOver = true;
    };
    const { near, far } = linked({ wait, one: () => 1 });
    const waiting = failureOf(near.ask("wait", new AbortController().signal));
    await near.ask("one");
    await far.end("gone");
    expect(isOver).to.equal(true);
    await near.end("gone");
    expect(await waiting).to.be.instanceOf(ThreadEnded);
    expect(await failureOf(near.ask("one"))).to.be.instanceOf(ThreadEnded);
  });
});
