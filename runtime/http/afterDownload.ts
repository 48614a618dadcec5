import { finished } from "node:stream";
import type { FastifyReply } from "fastify";

/** Calls `release` once, when the response to a GET request has been sent or its connection has closed. */
export function afterDownload({ raw, request }: FastifyReply, release: () => void): void {
  void new Promise((resolve) => {
    finished(raw, resolve);
    // A pipelined response that still waits for its turn gets no event when the connection closes, but its request does.
    finished(request.raw, (error) => error && resolve(error));
  }).then(release);
}
