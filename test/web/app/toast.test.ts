import { mock } from "node:test";
import { expect } from "chai";
import { lastDone } from "../../../web/src/ui/Toast";

describe("Web app: toast notification", () => {
  it("stays visible for eight seconds after it is set, even if it replaces an earlier toast", () => {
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
