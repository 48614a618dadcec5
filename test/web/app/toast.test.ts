import { mock } from "node:test";
import { expect } from "chai";
import { showToast } from "../../../web/src/ui/showToast";
import { toast } from "../../../web/src/ui/Toast";

describe("Web app: toast notification", () => {
  const inputs = new EventTarget();
  const tap = () => inputs.dispatchEvent(new Event("pointerdown"));

  beforeEach(() => mock.timers.enable({ apis: ["setTimeout"] }));
  afterEach(() => mock.timers.reset());

  it("stays while the user is away, and for eight seconds after their next input", () => {
    showToast("Deposit", "/", inputs);
    mock.timers.tick(3_600_000);
    tap();
    mock.timers.tick(7_999);
    expect(toast.value?.text).to.equal("Deposit");
    mock.timers.tick(1);
    expect(toast.value).to.equal(undefined);
  });

  it("is not removed by the timer of the toast that it replaced", () => {
    showToast("Deposit", "/", inputs);
    tap();
    showToast("Vote", "/", inputs);
    mock.timers.tick(8_000);
    expect(toast.value?.text).to.equal("Vote");
  });
});
