import type { Sequencer } from "../../../relayer/layer2/sequencer/sequencer";

// These faults change the log of one sequencer, and not its class. A test that times out never reaches its `finally`
// block, so a changed class would break every later test of the same process.

const logOf = (sequencer: Sequencer) => sequencer["parts"].serving.recovered!.log;

/**
 * Holds back a sequencer's writes to its log until `resume` is called.
 *
 * @param hasBegun Writes pass while this returns false. Let the stall begin once the transaction under test has been
 * executed: a batch can be sealed at any moment, and the sequencer executes nothing while a seal waits for the log.
 */
export function stallLog(sequencer: Sequencer, hasBegun: () => boolean): { waiting: number; resume(): void } {
  const log = logOf(sequencer);
  const durable = log.durable.bind(log);
  const stall = { waiting: 0, resume: (): void => undefined };
  const resumed = new Promise<void>((resolve) => {
    stall.resume = resolve;
  });
  log.durable = () => {
    if (!hasBegun()) return durable();
    stall.waiting += 1;
    return resumed.then(durable);
  };
  return stall;
}

/** Makes every further write to a sequencer's log fail with `error`. */
export function failLog(sequencer: Sequencer, error: Error): void {
  logOf(sequencer).durable = () => Promise.reject(error);
}
