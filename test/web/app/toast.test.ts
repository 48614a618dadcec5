import { mock } from "node:test";
import { expect } from "chai";
import { lastDone } from "../../../web/src/ui/Toast";

describe("A toast", () => {
  it("stays for eight seconds from when it is set, whatever was shown before and whenever the page renders", () => {
    mock.timers.enable({ apis: ["setTimeout"] });
    try {
      for (const before of [undefined, { text: "Deposit", path: "/" }]) {
        lastDone.value = before;
        mock.timers.tick(7_999);
        lastDone.value = { text: "Vote", path: "/" };
        mock.timers.tick(7_999);
        expect(lastDone.value.text).to.equal("Vote");
        mock.timers.tick(1);
        expect(lastDone.value).to.equal(undefined);
      }
    } finally {
      mock.timers.reset();
    }
  });
});
