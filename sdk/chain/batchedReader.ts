import type { ChainReader } from "./boundContract";

/**
 * The creation code of a contract that is never deployed. Appended to it are calls, each as 12 bytes with the length of
 * its data, its address and its data. For each call in turn, it returns a word with twice the length of the result plus
 * one if the call succeeded, and then the result. It stops before its output would exceed the size of a contract.
 *
 * The comments show the stack. `out` is the end of the output, and `at` is the position of the next call.
 */
const PROGRAM = [
  "5f6052", //           out at
  "5b80381115604e57", // 03: Go to 4e if no call is left.
  "60208183398151", //   out at header
  "8060a01c91602001", // out length header data
  "82818539820191", //   out next header length, with the call's data at `out` in memory
  "5f5f9185845afa", //   out next header success, after STATICCALL
  "90503d8301602001", // out next success end
  "8061600010604b57", // Go to 4b if `end` exceeds 24,576.
  "903d8001018352", //   out next end, with the word at `out`
  "3d5f846020013e", //   The result follows it.
  "9150600356", //       end next, and go to 03.
  "5b5050", //           4b: out at
  "5b505ff3", //         4e: Return the output.
].join("");

/** Fewer calls are sent one by one, because an endpoint can then cache each of them. */
const MIN_CALLS = 4;
/** This keeps a request below 20 kB, and its gas below 15 million. */
const MAX_CALL_DIGITS = 40_000;
const WORD_DIGITS = 64;

interface Queued {
  readonly to: string;
  readonly data: string;
  readonly resolve: (result: string | Promise<string>) => void;
}

const encode = ({ to, data }: Queued): string =>
  (data.length / 2 - 1).toString(16).padStart(24, "0") + to.slice(2) + data.slice(2);

/** Returns the results in the program's output. That of a call that failed is undefined. */
function decode(output: string): readonly (string | undefined)[] {
  const results: (string | undefined)[] = [];
  for (let at = 2; at < output.length;) {
    const word = Number.parseInt(output.slice(at, at + WORD_DIGITS), 16);
    const end = at + WORD_DIGITS + word - (word % 2);
    results.push(word % 2 === 1 ? `0x${output.slice(at + WORD_DIGITS, end)}` : undefined);
    at = end;
  }
  return results;
}

/**
 * Returns a reader that makes one `eth_call` for the reads that are started together, so that a list costs one request
 * for every few hundred values. It needs no contract on the chain. A call that has a sender, changes state or reverts
 * is made on its own, and has the same result as without this reader.
 */
export function batchedReader(given: ChainReader): ChainReader {
  const send: ChainReader["call"] = async (request) => (given.provider ?? given).call(request);
  const queue: Queued[] = [];
  let isSending = false;
  const sendAlone = ({ to, data, resolve }: Queued): void => resolve(send({ to, data }));
  /** Handles a failed batch. An endpoint that answers a single call is up, and only refuses batches. */
  const recover = async (calls: readonly Queued[], failed: Promise<string>): Promise<void> => {
    const { to, data } = calls[0] as Queued;
    const isUp = await send({ to, data }).then(
      () => true,
      () => false,
    );
    if (isUp) calls.forEach(sendAlone);
    else for (const { resolve } of [...calls, ...queue.splice(0)]) resolve(failed);
  };
  const sendSome = async (): Promise<void> => {
    let digits = 0;
    const tooMany = queue.findIndex((call) => {
      digits += WORD_DIGITS + call.data.length;
      return digits > MAX_CALL_DIGITS;
    });
    const calls = queue.splice(0, tooMany < 0 ? queue.length : Math.max(1, tooMany));
    if (calls.length < MIN_CALLS) return calls.forEach(sendAlone);
    const response = send({ data: `0x${PROGRAM}${calls.map(encode).join("")}` });
    const results = await response.then(decode, () => undefined);
    if (results === undefined) return recover(calls, response);
    // Without any result, the first one is too large.
    const done = calls.splice(0, Math.max(1, results.length));
    queue.unshift(...calls);
    for (const [at, call] of done.entries()) {
      const result = results[at];
      if (result === undefined) sendAlone(call);
      else call.resolve(result);
    }
  };
  const sendAll = async (): Promise<void> => {
    while (queue.length > 0) await sendSome();
    isSending = false;
  };
  return {
    call(request) {
      const { to, data, from } = request;
      if (to === undefined || from !== undefined) return send(request);
      if (!isSending) queueMicrotask(() => void sendAll());
      isSending = true;
      return new Promise((resolve) => queue.push({ to, data, resolve }));
    },
  };
}
