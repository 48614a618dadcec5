import { setTimeout as delay } from "node:timers/promises";
import { pino, type DestinationStream } from "pino";
import { printError } from "../../sdk/terminal";

/** Bytes of log that may wait in memory; a pipe holds about 65,536 more. */
const MAX_WAITING = 4_000_000;
/** Longest wait for the log's reader on shutdown. */
const FLUSH_MS = 1_000;
/** Attempts to flush, 100 ms apart, when the process ends by an error. */
const LAST_ATTEMPTS = 10;

export interface LogOutput extends DestinationStream {
  /** Calls `listener` for each dropped line. */
  onDrop(listener: () => void): void;
  /** Calls `listener` when reading resumes after dropped lines, with their total since the start. */
  onRead(listener: (dropped: number) => void): void;
  /** Waits a bounded time for the rest to be written; reports lost lines on standard error. */
  close(): Promise<void>;
}

/** Matches the characters that JSON leaves as they are, although they control a terminal or the direction of its text. */
const UNESCAPED_CONTROLS = /[\u007f-\u009f\u202a-\u202e\u2066-\u2069]/g;

const escaped = (character: string): string => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;

/** Standard output as a log destination. Never blocks: beyond a limit, lines are dropped and counted. */
export function standardOutput(): LogOutput {
  let dropped = 0;
  let reported = 0;
  let isWaiting = false;
  let isClosed = false;
  let attemptsLeft = Number.POSITIVE_INFINITY;
  let dropListener: () => void = () => undefined;
  let readListener: (dropped: number) => void = () => undefined;
  process.once("exit", () => {
    attemptsLeft = LAST_ATTEMPTS;
  });
  const destination = pino.destination({
    // Accessing the stream makes Node.js open a pipe in non-blocking mode.
    dest: process.stdout.fd,
    sync: false,
    maxLength: MAX_WAITING,
    retryEAGAIN: () => !isClosed && attemptsLeft-- > 0,
  });
  destination.on("drop", () => {
    dropped += 1;
    dropListener();
  });
  destination.on("drain", () => {
    isWaiting = false;
    if (dropped === reported) return;
    reported = dropped;
    readListener(dropped);
  });
  // Ignore write errors, such as a full disk or a closed pipe. The next line tries again.
  destination.on("error", () => undefined);
  return {
    write(line) {
      if (isClosed) return;
      isWaiting = true;
      destination.write(line.replace(UNESCAPED_CONTROLS, escaped));
    },
    onDrop: (listener) => {
      dropListener = listener;
    },
    onRead: (listener) => {
      readListener = listener;
    },
    async close() {
      for (let waited = 0; isWaiting && waited < FLUSH_MS; waited += 20) await delay(20);
      isClosed = true;
      destination.destroy();
      if (isWaiting || dropped > 0) {
        const end = isWaiting ? "; the last lines were not read either" : "";
        printError(`${dropped} lines of the log were dropped, because the output was not being read${end}`);
      }
    },
  };
}
