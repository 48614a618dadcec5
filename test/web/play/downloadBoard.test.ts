import { mock } from "node:test";
import { expect } from "chai";
import { blocksOf, fileIdOf } from "../../../protocol/files/blocks";
import { BLOCK_BYTES } from "../../../protocol/files/cid";
import { downloadBoard } from "../../../web/src/features/play/board/downloadBoard";

const FILE = Buffer.alloc(BLOCK_BYTES + 1, "board");

type Fault = () => Response | Promise<Response>;
const status = (code: number) => () => new Response(null, { status: code });

/** Downloads a board, without pauses. The requests for its first block fail with each of the faults in turn. */
async function download(faults: readonly Fault[], signal = new AbortController().signal) {
  const blocks = blocksOf(FILE);
  const progress = [] as number[];
  let attempts = 0;
  mock.method(globalThis, "setTimeout", (resume: () => void) => queueMicrotask(resume));
  mock.method(globalThis, "fetch", async (url: string) => {
    const block = blocks.find(({ cid }) => url.includes(cid));
    const fault = block === blocks[0] ? faults[attempts++] : undefined;
    return fault?.() ?? new Response(Buffer.from(block?.bytes ?? []));
  });
  const board = await downloadBoard(fileIdOf(FILE).cid, (fraction) => progress.push(fraction), signal)
    .catch(() => undefined)
    .finally(() => mock.reset());
  return { attempts, progress, isIntact: board && FILE.equals(Buffer.from(await board.arrayBuffer())) };
}

describe("Web app: downloadBoard (a game's UI file)", () => {
  it("retries a chunk after a rate limit, a server error, a lost connection and a truncated response", async () => {
    const offline = () => Promise.reject(new TypeError("offline"));
    const truncated = () => new Response(new ReadableStream({ pull: (body) => body.error(new TypeError("reset")) }));
    const result = await download([status(429), status(503), offline, truncated]);
    expect(result).to.deep.equal({ attempts: 5, progress: [0.5, 1], isIntact: true });
  });

  it("downloads a board of one block with one request", async () => {
    const small = Buffer.from("board");
    const fetched = mock.method(globalThis, "fetch", async () => new Response(small));
    const board = await downloadBoard(fileIdOf(small).cid, () => undefined, new AbortController().signal);
    const requests = fetched.mock.callCount();
    mock.reset();
    expect([await board.text(), requests]).to.deep.equal(["board", 1]);
  });

  it("fails after five retries", async () => {
    expect(await download(Array<Fault>(10).fill(status(503)))).to.include({ attempts: 6, isIntact: undefined });
  });

  it("does not retry a chunk after a 404 or 410 response", async () => {
    for (const code of [404, 410]) {
      expect(await download([status(code)])).to.include({ attempts: 1, isIntact: undefined });
    }
  });

  it("does not retry after it is aborted", async () => {
    const controller = new AbortController();
    const abort = (): Response => {
      controller.abort();
      return status(503)();
    };
    expect(await download([abort], controller.signal)).to.include({ attempts: 1, isIntact: undefined });
  });
});
