import { randomUUID } from "node:crypto";

/** The unused challenge of each connection to the lobby. A player signs it with a ticket, so that nobody can replay that. */
export class Challenges {
  private readonly unused = new Map<number, { readonly challenge: string; readonly isRequested: boolean }>();

  /** Creates a challenge that the client has not requested, so that its next ticket needs no extra round trip. */
  offer(connection: number): string {
    return this.create(connection, false);
  }

  /** Creates a challenge at the client's request. Returns undefined if the last one that it requested is still unused. */
  request(connection: number): string | undefined {
    return this.unused.get(connection)?.isRequested ? undefined : this.create(connection, true);
  }

  /** Removes a connection's challenge and returns it. */
  take(connection: number): string | undefined {
    const challenge = this.unused.get(connection)?.challenge;
    this.unused.delete(connection);
    return challenge;
  }

  private create(connection: number, isRequested: boolean): string {
    const challenge = randomUUID();
    this.unused.set(connection, { challenge, isRequested });
    return challenge;
  }
}
