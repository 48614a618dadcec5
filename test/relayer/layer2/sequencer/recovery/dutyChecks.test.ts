import { expect } from "chai";
import { DutyChecks } from "../../../../../relayer/layer2/sequencer/recovery/dutyChecks";

/** Returns, for each second of a minute, whether a process that gets a request every `interval` seconds counts as polled. */
function polledWith(interval: number): readonly boolean[] {
  let now = 0;
  const checks = new DutyChecks({ isProbed: false, stallMs: 2_000 }, { monotonic: () => now }, () => undefined);
  return Array.from({ length: 60 }, (_, second) => {
    now = 1_000 * second;
    if (second % interval === 0) checks.contacted();
    return checks.isPolled;
  });
}

describe("DutyChecks", () => {
  for (const interval of [1, 2]) {
    it(`reports steady requests if health checks arrive every ${interval} s`, () => {
      expect(polledWith(interval).slice(4)).not.to.include(false);
    });
  }

  for (const interval of [5, 10, 30]) {
    it(`reports no steady requests if health checks arrive every ${interval} s, which leaves a healthy leader idle too`, () => {
      expect(polledWith(interval)).not.to.include(true);
    });
  }
});
