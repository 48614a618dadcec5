import { AsyncLocalStorage } from "node:async_hooks";
import { Server } from "node:net";
import { Readable } from "node:stream";
import timers from "node:timers/promises";
import { ConnectionPool, type PoolRequest } from "../../../runtime/http/outbound/connectionPool";

/** A request of a command to a node or a server. */
export interface Request {
  /** Such as `eth_call` or `POST /transactions`. */
  readonly name: string;
  /** A `broadcast` puts a transaction into the chain's pool. A `write` changes anything else. */
  readonly kind: "read" | "write" | "broadcast";
  /** The whole request, if it only simulates a call on the tests' chain. */
  readonly simulation?: string;
}

/** The ways in which a request can end. */
export interface Exchange<Response> {
  /** Lets the node or the server act on the request. */
  act(): Promise<Response>;
  /** Returns or throws what the command would get from a proxy that responds with HTTP 503. */
  fail(): Promise<Response>;
}

/** Everything outside a program. */
export interface Surroundings {
  request<Response>(request: Request, exchange: Exchange<Response>): Promise<Response>;
  /** Called in place of each pause. The pause ends when this does. */
  pause(): Promise<void>;
}

/** A timer or a server. */
interface Resource {
  close(): unknown;
}

/** A timer of up to this length counts as a pause between two attempts, and a longer one as a timeout. */
const MAX_PAUSE_MS = 2_000;

const running = new AsyncLocalStorage<Program>();
const real = { setTimeout, setInterval, fetch, delay: timers.setTimeout, now: performance.now.bind(performance) };
const realListen = Reflect.get(Server.prototype, "listen");
const realSend = ConnectionPool.prototype.send;
const UNAVAILABLE = "Service Unavailable";
const never = (): Promise<never> => new Promise(() => undefined);

/**
 * One run of a command, which can be killed like a process. After {@link kill}, none of its requests returns and none of
 * its timers fires, so no `catch` or `finally` of the command runs. Its servers close, which frees its folder locks. Its
 * pauses take no real time.
 *
 * It needs {@link interceptGlobals} to see the command's timers, its servers and its HTTP requests.
 */
export class Program {
  private readonly killed = Promise.withResolvers<void>();
  private readonly resources: Resource[] = [];
  private readonly unfinished: Promise<unknown>[] = [];
  private isAlive = true;
  /** The total length of the pauses so far, which `performance.now` includes for this program. */
  skippedMs = 0;

  constructor(private readonly surroundings: Surroundings) {}

  /**
   * Runs the command until it ends or is killed, and waits for the requests that it had already made.
   * @returns Undefined if the command succeeded, and otherwise the reason why it did not.
   */
  async run(command: () => Promise<unknown>): Promise<Error | undefined> {
    const ended = running.run(this, async () => void (await command())).catch((error: unknown) => error as Error);
    const failure = await Promise.race([ended, this.killed.promise.then(() => new Error("The program was killed."))]);
    this.kill();
    await Promise.allSettled(this.unfinished);
    return failure;
  }

  kill(): void {
    this.isAlive = false;
    for (const resource of this.resources.splice(0)) resource.close();
    this.killed.resolve();
  }

  /** Makes a request for the command. Use this to connect a transport other than Hardhat's provider and `fetch`. */
  request<Response>(request: Request, exchange: Exchange<Response>): Promise<Response> {
    return this.outside(() => this.surroundings.request(request, exchange));
  }

  /** Starts a timer of the command. */
  startTimer(callback: () => void, ms: number): NodeJS.Timeout {
    if (ms > MAX_PAUSE_MS) return this.own(real.setTimeout(callback, ms));
    const pause = (): void => {
      this.skippedMs += ms;
      void this.outside(() => this.surroundings.pause()).then(callback);
    };
    return this.own(real.setTimeout(pause, 0));
  }

  /** Makes a resource end with the program. */
  own<Owned extends Resource>(resource: Owned): Owned {
    if (this.isAlive) this.resources.push(resource);
    else resource.close();
    return resource;
  }

  /** Does work that is not the command's own, and whose result only reaches a program that is still alive. */
  private outside<Result>(work: () => Promise<Result>): Promise<Result> {
    if (!this.isAlive) return never();
    const result = running.exit(work);
    this.unfinished.push(result);
    return result.finally(() => (this.isAlive ? undefined : never()));
  }
}

function programTimeout(callback: (...args: unknown[]) => void, ms = 0, ...args: unknown[]): NodeJS.Timeout {
  return running.getStore()?.startTimer(() => callback(...args), ms) ?? real.setTimeout(callback, ms, ...args);
}

function programInterval(callback: (...args: unknown[]) => void, ms = 0, ...args: unknown[]): NodeJS.Timeout {
  const timer = real.setInterval(callback, ms, ...args);
  return running.getStore()?.own(timer) ?? timer;
}

function programDelay(ms = 0, value?: unknown, options: { readonly signal?: AbortSignal } = {}): Promise<unknown> {
  const program = running.getStore();
  if (program === undefined) return real.delay(ms, value, options);
  const { signal } = options;
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    const abort = (): void => reject(signal?.reason as Error);
    signal?.addEventListener("abort", abort);
    program.startTimer(() => {
      signal?.removeEventListener("abort", abort);
      resolve(value);
    }, ms);
  });
}

function programListen(this: Server, ...args: unknown[]): Server {
  Reflect.apply(realListen, this, args);
  return running.getStore()?.own(this) ?? this;
}

function httpExchange<Result>(method: string, url: string | URL, exchange: Exchange<Result>): Promise<Result> {
  const program = running.getStore();
  if (program === undefined) return exchange.act();
  // Hashes and addresses in a path can differ from run to run.
  const path = new URL(url).pathname.replaceAll(/0x[\da-f]+/gi, "0x");
  return program.request({ name: `${method} ${path}`, kind: method === "GET" ? "read" : "write" }, exchange);
}

function programFetch(url: string | URL, init: RequestInit = {}): Promise<Response> {
  return httpExchange(init.method ?? "GET", url, {
    act: () => real.fetch(url, init),
    fail: async () => new Response(UNAVAILABLE, { status: 503 }),
  });
}

/** Sees the requests of `commandFetch`. Those over lasting connections only read a chain or a peer. */
function programSend(this: ConnectionPool, url: URL, request: PoolRequest): ReturnType<ConnectionPool["send"]> {
  const act = () => realSend.call(this, url, request);
  if (this["options"].isLasting) return act();
  const body = Readable.from([Buffer.from(UNAVAILABLE)]);
  const fail = async () => ({ status: 503, headers: {}, body, discardConnection: () => undefined });
  return httpExchange(request.method, url, { act, fail });
}

/** Routes the timers, the clock, the servers and the HTTP requests of each {@link Program} through it, until disposed of. */
export function interceptGlobals(): Disposable {
  Object.assign(globalThis, { setTimeout: programTimeout, setInterval: programInterval, fetch: programFetch });
  Object.assign(timers, { setTimeout: programDelay });
  Server.prototype.listen = programListen;
  ConnectionPool.prototype.send = programSend;
  performance.now = () => real.now() + (running.getStore()?.skippedMs ?? 0);
  return {
    [Symbol.dispose]() {
      Object.assign(globalThis, { setTimeout: real.setTimeout, setInterval: real.setInterval, fetch: real.fetch });
      Object.assign(timers, { setTimeout: real.delay });
      Server.prototype.listen = realListen;
      ConnectionPool.prototype.send = realSend;
      performance.now = real.now;
    },
  };
}
