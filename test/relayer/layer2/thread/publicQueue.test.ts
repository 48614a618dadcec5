import { setImmediate } from "node:timers/promises";
import { expect } from "chai";
import { PublicQueue } from "../../../../relayer/layer2/thread/publicQueue";

describe("PublicQueue: client messages waiting for the L2 worker thread", () => {
  let catchUp: () => void;
  let queue: PublicQueue;
  let sent: string[];

  beforeEach(() => {
    queue = new PublicQueue(
      () =>
        new Promise((resolve) => {
          catchUp = resolve;
        }),
    );
    sent = [];
  });

  /** Queues messages that never get a response. */
  function add(id: string, address: string, count: number, bytes = 0): void {
    for (let i = 0; i < count; i++) void queue.pass({ id, address }, bytes, () => new Promise(() => sent.push(id)));
  }

  async function round(): Promise<readonly string[]> {
    sent = [];
    catchUp();
    await setImmediate();
    return sent;
  }

  it("forwards at most 16 small messages or one large message at a time, then waits until the thread has read them [SEAT-2]", async () => {
    add("small", "a", 32);
    expect([sent.length, (await round()).length]).to.deep.equal([16, 16]);
    add("large", "a", 3, 200_000);
    expect(await round()).to.deep.equal(["large"]);
  });

  it("serves IP addresses round-robin, and the clients at each address round-robin", async () => {
    add("flood", "school", 100);
    add("pupil", "school", 1);
    add("visitor", "elsewhere", 1);
    expect((await round()).slice(0, 4)).to.deep.equal(["flood", "visitor", "pupil", "flood"]);
  });
});
