import type { EventEmitter } from "node:events";

// Hardhat 2 declares that these methods return `Function[]`, so its providers would not count as event emitters.
declare module "hardhat/internal/util/event-emitter" {
  interface EventEmitterWrapper {
    listeners(event: string | symbol): ReturnType<EventEmitter["listeners"]>;
    rawListeners(event: string | symbol): ReturnType<EventEmitter["rawListeners"]>;
  }
}
