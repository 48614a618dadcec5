import { EventEmitter } from "node:events";

/** A WebSocket whose events a test emits. It is open from the start. */
export class FakeSocket extends EventEmitter {
  readyState = 1;
  readonly sent: unknown[] = [];

  addEventListener(type: string, listener: (event: never) => void): void {
    this.on(type, listener as () => void);
  }

  send(message: unknown): void {
    this.sent.push(message);
  }

  close(): void {
    this.readyState = 3;
    this.emit("close");
  }
}
