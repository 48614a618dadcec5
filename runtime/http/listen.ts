import type { FastifyInstance } from "fastify";
import { RelayerError } from "../errors";

export interface Listening {
  readonly host: string;
  readonly port: number;
}

/**
 * Starts a server listening and returns its URL.
 * @throws `CONFIG_INVALID` if the port is in use. The message refers to the setting `key`.
 */
export async function listen(app: FastifyInstance, { host, port }: Listening, key: string): Promise<string> {
  try {
    return await app.listen({ host, port });
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code !== "EADDRINUSE") throw cause;
    const taken = `${host}:${port} is in use. Change ${key}, or stop the process that listens on that port.`;
    throw new RelayerError("CONFIG_INVALID", taken, { cause });
  }
}
