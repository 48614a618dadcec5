import { ZeroAddress, ZeroHash } from "ethers";
import type { Rotation } from "../../../../protocol/crosschain/header";
import { GATEWAY } from "../../../../protocol/abi/gateway";
import { LIVENESS } from "../../../../protocol/abi/liveness";
import { VALIDATOR_REGISTRY } from "../../../../protocol/abi/validatorRegistry";
import { ContractRevert } from "../../../../runtime/errors";
import type { ChainReader, Clock, EpochReader, TxManager, VerifiedBlock } from "../../../../runtime/ports";

const not = (): Promise<never> => Promise.reject(new Error("nobody asks for it"));

const SLOT_SECONDS = 75n;

/** A clock that tests move themselves. */
export class HandClock implements Clock {
  time = 1_000_000;
  now(): number {
    return this.time;
  }
  monotonic(): number {
    return this.time;
  }
  sleep = not;
}

/** One sent call, by name. */
export interface Sent {
  readonly from: string;
  readonly name: string;
  readonly args: readonly unknown[];
}

/**
 * A model of the home chain's contracts for their callers; tests set all of its state. A call is mined when it is sent.
 */
export class FakeHome implements ChainReader, EpochReader {
  readonly chainId = 31_337n;
  readonly sent: Sent[] = [];
  period = 2n;
  closableAt = 2_000_000_000n;
  lastCheckedBlock = 0n;
  readonly checks = new Map<bigint, { readonly digest: string; readonly epoch: bigint; readonly signed: bigint }>();
  finalizedBlock = 1_000n;
  timestamp = 13n * SLOT_SECONDS;
  publishableFrom = 2_000_000_000n;
  standby: string[] = [];
  /** Revert data of every gas estimate, if set. */
  rejection: string | undefined;
  /** Applies a sent call to the model; false if it fails on chain. */
  apply: (sent: Sent) => boolean = () => true;

  /** Signer sets of epochs before the present one. */
  readonly earlier = new Map<bigint, readonly string[]>();

  constructor(public epoch: Rotation) {}

  /** The liveness slot of the chain's time. */
  get slot(): bigint {
    return this.timestamp / SLOT_SECONDS;
  }

  set slot(slot: bigint) {
    this.timestamp = slot * SLOT_SECONDS;
  }

  currentEpoch(): Promise<Rotation> {
    return Promise.resolve(this.epoch);
  }

  cachedCall(to: string, data: string): Promise<string> {
    return this.call(to, data);
  }

  call(_to: string, data: string): Promise<string> {
    for (const contract of [GATEWAY, LIVENESS, VALIDATOR_REGISTRY]) {
      const call = contract.parseTransaction({ data });
      if (call === null) continue;
      const argument = call.args.length > 0 ? (call.args[0] as bigint) : 0n;
      return Promise.resolve(contract.dynamic.encodeFunctionResult(call.name, [this.respond(call.name, argument)]));
    }
    throw new Error("unknown call");
  }

  private respond(name: string, argument: bigint): unknown {
    switch (name) {
      case "currentEpoch":
      case "latestEpoch":
        return this.epoch.epoch;
      case "signersOf":
        return argument === this.epoch.epoch ? this.epoch.signers : (this.earlier.get(argument) ?? []);
      case "SLOTS":
        return 6n;
      case "PERIOD":
        return 6n * SLOT_SECONDS;
      case "openPeriod":
        return this.period;
      case "closableAt":
        return this.closableAt;
      case "lastCheckedBlock":
        return this.lastCheckedBlock;
      case "checkOf":
        return this.checks.get(argument) ?? { digest: ZeroHash, epoch: 0n, signed: 0n };
      case "publishableFrom":
        return this.publishableFrom;
      case "nextActiveSetCandidate":
        return this.standby[0] ?? ZeroAddress;
      default:
        throw new Error(`no answer to ${name}`);
    }
  }

  estimateGas(): Promise<bigint> {
    return this.rejection === undefined
      ? Promise.resolve(100_000n)
      : Promise.reject(new ContractRevert(this.rejection, "refused"));
  }

  txManager(address: string): TxManager {
    const mined = new Map<string, boolean>();
    return {
      address,
      recover: async (signal) => signal,
      submit: ({ key, data }) => {
        const call = LIVENESS.parseTransaction({ data }) ?? VALIDATOR_REGISTRY.parseTransaction({ data });
        if (call === null) throw new Error("unknown call");
        if (!mined.has(key)) {
          const sent = { from: address, name: call.name, args: [...call.args] as unknown[] };
          this.sent.push(sent);
          mined.set(key, this.apply(sent));
        }
        const succeeded = mined.get(key) === true;
        return Promise.resolve({ hash: `0x${"01".repeat(32)}`, succeeded, blockNumber: 1n, gasUsed: 1n });
      },
    };
  }

  finalized(): Promise<VerifiedBlock> {
    const number = this.finalizedBlock;
    const timestamp = this.timestamp;
    return Promise.resolve({ number, timestamp, hash: ZeroHash, parentHash: ZeroHash, stateRoot: ZeroHash });
  }

  block = not;
  timestampOf = not;
  laneState = not;
  logs = not;
}
