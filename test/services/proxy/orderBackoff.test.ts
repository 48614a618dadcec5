import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { FIRST_PAUSE_MS, withOrderBackoff } from "../../../services/proxy/orderBackoff";
import { temporaryFolder } from "../../support/temporaryFolder";

const CHECKS_PER_DAY = 96;

describe("Reverse proxy: backoff of certificate orders", () => {
  let path: string;
  beforeEach(() => {
    path = join(temporaryFolder("acme-"), "authority", "play.example.failures");
  });

  const fail = (): Promise<void> => Promise.reject(new Error("the challenge failed"));

  /** Returns those of the checks, numbered in quarters of an hour, at which an order was placed. */
  async function ordersAt(checks: readonly number[], order = fail): Promise<readonly number[]> {
    const placed: number[] = [];
    for (const check of checks) {
      const counted = (): Promise<void> => {
        placed.push(check);
        return order();
      };
      await withOrderBackoff(path, check * FIRST_PAUSE_MS, counted).catch(() => undefined);
    }
    return placed;
  }

  it("doubles the pause after each failure, up to a day", async () => {
    const checks = Array.from({ length: 4 * CHECKS_PER_DAY }, (_, at) => at);
    expect(await ordersAt(checks)).to.deep.equal([0, 1, 3, 7, 15, 31, 63, 127, 223, 319]);
  });

  it("starts from the shortest pause again after a success", async () => {
    await ordersAt([0, 1, 3]);
    expect(await ordersAt([7], async () => undefined)).to.deep.equal([7]);
    expect(await ordersAt([8, 9, 10, 11])).to.deep.equal([8, 9, 11]);
  });

  it("counts an order as failed if the proxy is killed during it", async () => {
    void withOrderBackoff(path, 0, () => new Promise(() => undefined));
    expect(await ordersAt([0, 0.5, 1, 2])).to.deep.equal([1]);
  });

  it("orders at once if its file is damaged or comes from a clock that was ahead", async () => {
    await ordersAt([1_000_000]);
    expect(await ordersAt([0, 1])).to.deep.equal([0]);
    writeFileSync(path, '{"count":');
    expect(await ordersAt([1, 1.5])).to.deep.equal([1]);
  });
});
